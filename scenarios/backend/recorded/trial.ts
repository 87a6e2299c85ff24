/** Tries the journeys in a run of their own, without faults, and with a fixed seed. */
import { heartbeat } from '../../../sim/heartbeat.ts';
import { scenario } from '../../engine/author/define.ts';
import type { PlannedOperation, System, Workload } from '../../engine/author/scenario.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import type { CallContext } from '../services/calls.ts';
import type { JourneyCall } from '../services/journeys/journey.ts';
import type { Form, Journey } from './journeys.ts';

export type Verdict = { readonly form: Form } | { readonly why: string; readonly worksOnce: boolean };
export type CallOf = (form: Form, context: Pick<CallContext, 'random' | 'unique'>) => JourneyCall;

const SEED = 1;
/** The run ends with its last call, so this is only a limit. */
const LENGTH_MS = 3_600_000;
const RESTART_MS = 1_000;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

/** The clients repeat a journey, so a form must work twice. */
export function verdictsOf(journeys: readonly Journey[], system: System, callOf: CallOf): readonly Verdict[] {
  const first = tried(journeys, system, callOf);
  // A journey that works only once has used something up, such as a row of the set-up. Others may need that.
  const spoiler = first.findIndex((one) => 'why' in one && one.worksOnce);
  const isSpoiled = (one: Verdict, i: number): boolean => i > spoiler && 'why' in one && !one.worksOnce;
  if (spoiler < 0 || !first.some(isSpoiled)) return first;
  const again = journeys.filter((_, i) => isSpoiled(first[i]!, i));
  const second = tried(again, system, callOf);
  return first.map((one, i) => second[again.indexOf(journeys[i]!)] ?? one);
}

function tried(journeys: readonly Journey[], system: System, callOf: CallOf): readonly Verdict[] {
  const tries = journeys.flatMap(({ name, forms }) =>
    forms.flatMap((form) => [
      { name, form },
      { name, form },
    ]),
  );
  const workload: Workload = {
    draw: ({ random }) => ({
      mode: 'closed',
      operations: tries.map(({ name, form }, i): PlannedOperation => {
        const call = callOf(form, { random, unique: () => `t${i}` });
        return { waitUs: 0, op: { f: name, ...call, isTrial: true } };
      }),
    }),
  };
  const spec = {
    name: 'recorded',
    process: system,
    clients: 1,
    durationMs: LENGTH_MS,
    network: { lossPpm: 0 },
  };
  const trial = scenario({ ...spec, workload, properties: [] });
  const errors: (string | null)[] = [];
  const { unserved } = runSeed(trial, SEED, {
    // A program that fails is started again. The seeds judge that.
    plan: { ...trial.plan(SEED), configuration: { restartMs: RESTART_MS }, ignore: [EVERY_FINDING] },
    tellStory: false,
    onProgress: heartbeat,
    listener: {
      completed: ({ outcome, value }) => errors.push(outcome === 'ok' ? (value as never) : 'it failed'),
    },
    eachSecond: (run) => errors.length < tries.length && run(),
  });
  const unsent = unserved ?? 'it did not end';
  let next = 0;
  const errorOfNext = (): string | null => ((next += 1) > errors.length ? unsent : errors[next - 1]!);
  return journeys.map(({ forms }) => {
    const results = forms.map((form) => ({ form, first: errorOfNext(), second: errorOfNext() }));
    const working = results.find(({ first, second }) => first === null && second === null);
    if (working !== undefined) return { form: working.form };
    const once = results.find(({ first }) => first === null);
    if (once === undefined) return { why: results[0]!.first!, worksOnce: false };
    return { why: `it works only once. The second time, ${once.second}`, worksOnce: true };
  });
}
