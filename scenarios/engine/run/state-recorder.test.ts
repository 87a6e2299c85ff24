import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { invariant } from '../../../properties/invariant.ts';
import { fieldChanges } from '../../../reports/page/data/field-changes.ts';
import { replicaTable } from '../../../reports/page/data/replica-table.ts';
import { statesIn } from '../../../reports/timeline/step.ts';
import { scenario } from '../author/define.ts';
import { changeLines } from '../replay/change-lines.ts';
import { recordAgain } from './record-again.ts';
import { explainSeed, runSeed } from './run-seed.ts';
import { copyState } from './state-fields.ts';
import { allStates, statesAround } from './state-focus.ts';
import { StateRecorder } from './state-recorder.ts';
import { recorderOf } from './what-led-to.ts';

const showing = (describe: () => unknown): Process => ({ receive() {}, wake() {}, describe });
const fieldsOf = (describe: () => unknown) => copyState(showing(describe))?.fields;

test('copies what JSON has no form for', () => {
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  const state = {
    map: new Map([[1, new Set(['a'])]]),
    bytes: Buffer.from([1, 2]),
    big: 1n,
    never: Infinity,
    missing: undefined,
    cycle,
    huge: new Uint8Array(1e6),
  };
  expect(fieldsOf(() => state)).toEqual({
    map: { 1: ['a'] },
    bytes: [1, 2],
    big: '1n',
    never: 'Infinity',
    missing: null,
    cycle: { self: '(circular)' },
    huge: '(too large: 1000000 items)',
  });
  expect(fieldsOf(() => [1])).toEqual({ state: [1] });
});

test('a copy shares with the earlier one exactly what has not changed', () => {
  const state = { log: [{ a: 1 }, { a: 2 }, { a: 3 }] as object[], table: new Map([['k', [1]]]) };
  const process = showing(() => state);
  const first = copyState(process)!.fields as typeof state;
  Object.assign(state.log[1]!, { b: 0 });
  state.log[2] = { c: 3 };
  const second = copyState(process, first)!.fields as typeof state;
  expect(second.log).toEqual([{ a: 1 }, { a: 2, b: 0 }, { c: 3 }]);
  expect(first.log).toEqual([{ a: 1 }, { a: 2 }, { a: 3 }]);
  expect(second.log[0]).toBe(first.log[0]);
  expect(second.table).toBe(first.table);
});

test('an error of describe() becomes the state', () => {
  const describe = () => {
    throw new Error('no log yet');
  };
  expect(fieldsOf(describe)).toEqual({ 'describe() threw': 'no log yet' });
});

test('a long run keeps its latest states, and the last one of a quiet host', () => {
  const recorder = new StateRecorder(allStates, 5_000);
  for (let step = 0; step < 1_000; step += 1) {
    const envelope = { seq: step, at: step, node: step < 3 ? 1 : 0, boot: 1, group: 0 };
    const process = showing(() => ({ n: step }));
    recorder.stepped(process, step, envelope);
  }
  const steps = recorder.states.map(({ step }) => step);
  expect(steps.length).toBeLessThan(50);
  expect([steps[0], steps.at(-1)]).toEqual([2, 999]);
  expect(recorder.span.from).toBe(steps[1]);
});

test('a violation that was found after the run gets the states around its time', () => {
  const affords = statesAround({ seq: 100_000, atUs: 50_000 });
  const afforded = [1, 49_000, 49_900, 50_000, 50_100, 51_000].map((seq) => affords(10_000, seq, seq));
  expect(afforded).toEqual([false, false, true, true, true, false]);
});

describe('a state that is a growing log', () => {
  interface Entry {
    readonly index: number;
    readonly value: string;
  }

  /** n0 appends an entry each millisecond, and the last one is wrong. n1 never takes a second step. */
  function logRun(entries: number, first = 0) {
    const work = { copied: 0 };
    const process = ({ node, clock, timers }: Ports): Process => {
      const log: Entry[] = Array.from({ length: node === 0 ? first : 0 }, (_, index) => ({
        index,
        value: 'right',
      }));
      const start = () => void (node === 0 && timers.set(0, clock.monotonicUs() + 1_000));
      return {
        start,
        wake() {
          log.push({ index: log.length, value: log.length === first + entries - 1 ? 'wrong' : 'right' });
          start();
        },
        receive() {},
        // The invariant calls this, too, but only a copy asks the counter for its JSON.
        describe: () => ({ log, counter: { toJSON: () => void (work.copied += log.length) } }),
      };
    };
    const right = invariant<{ log: Entry[] }>('right', ([state]) => state?.log.at(-1)?.value !== 'wrong');
    const logs = scenario({ name: 'log', nodes: 2, durationMs: 2 * entries, process, properties: [right] });
    const result = runSeed(logs, 1, { withTimeline: false });
    const { timeline } = explainSeed(logs, 1, result.findings[0]!);
    const run = { scenario: logs, seed: 1, plan: logs.plan(1), options: {} };
    return { run, result, timeline, copied: work.copied };
  }

  test('costs its timeline less than ten times as much at ten times the length', () => {
    const [short, long] = [logRun(1_000), logRun(10_000)];
    expect(long.copied).toBeLessThan(10 * short.copied);
    expect(short.timeline.at(-1)).not.toHaveProperty('statesFromUs');
    expect(long.timeline.at(-1)!.statesFromUs).toBeGreaterThan(9_000_000);
    expect(long.timeline.at(-1)!.text).toContain('[…9999 same] → […9999 same, {index 9999, value wrong}]');
    expect(long.timeline.filter(({ text }) => !/ same, \{[^{]*\}\]/.test(text))).toEqual([]);
    expect(statesIn(long.timeline)[1]).toEqual({ node: 1, text: 'log [], counter null' });
  });

  test('has its newest entries on the page, which claims no state that was not recorded', () => {
    const { run, result } = logRun(5_000);
    const record = recordAgain(run, result);
    expect(fieldChanges(record).at(-1)!.text).toMatch(/^\["\(4,\d+ earlier elements\)",.*"wrong"\}\]$/);
    const steps = [...record.steps.seq.keys()];
    const { known } = replicaTable(record, { steps, stops: [2_500], centre: steps.length - 1 });
    expect([known[2_500], known.at(-1)]).toEqual([0, 1]);
  });

  test('loses its oldest entries if it is too large, and the finding names the limit', () => {
    const { timeline } = logRun(2, 50_000);
    expect(timeline.at(-1)!.text).toContain('[…50001 same] → […50001 same, {index 50001, value wrong}]');
    expect(statesIn(timeline)[0]!.text).toMatch(/wrong\}\].* \(only the last 100,000 values of a field/);
  });
});

test('--changes names each changed value, also one that every tick changes', () => {
  const process = ({ clock, timers }: Ports): Process => {
    const big = Array<number>(300).fill(0);
    const start = () => timers.set(0, clock.monotonicUs() + 1_000);
    const wake = () => {
      for (let i = 140; i <= 150; i += 1) big[i]! += 1;
      start();
    };
    return { start, wake, receive() {}, describe: () => ({ big }) };
  };
  const ticks = scenario({ name: 'ticks', nodes: 1, durationMs: 50, process, properties: [] });
  const plan = ticks.plan(1);
  const recorder = recorderOf(ticks, plan);
  runSeed(ticks, 1, { plan, recorder });
  const lines = changeLines(recorder.record('ticks', 1, plan.world), []);
  expect(lines[30]!.text).toMatch(/: big\[140\] 29 → 30, .* big\[150\] 29 → 30$/);
});
