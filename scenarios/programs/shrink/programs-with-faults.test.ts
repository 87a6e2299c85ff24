/** Long runs of programs with notes, files and a leader: their timelines, and how they shrink. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { notedIn } from '../../../reports/programs/log/noted.ts';
import {
  calls,
  crashes,
  linearizable,
  nothingLost,
  partitions,
  scenario,
  services,
} from '../../backends/index.ts';
import { faultsOf, startOf } from '../../engine/author/plan-parts.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import type { RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { standardEventsMax } from '../../engine/shrink/limits.ts';
import { shrinkRepro, type SmallerRun } from '../../engine/shrink/shrink-repro.ts';

const from = mkdtempSync(join(tmpdir(), 'long-runs-'));
afterAll(() => rmSync(from, { recursive: true }));

function program(name: string, text: string): string {
  writeFileSync(join(from, name), text);
  return `./${name}`;
}

function firstFailing(tried: Scenario, options: RunOptions): Promise<SeedResult> {
  return inMacrotask(() => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const result = runSeed(tried, seed, options);
      if (result.findings.length > 0) return result;
    }
    throw new Error('no seed fails');
  });
}

test('among thousands of notes, a timeline keeps the write, its fsync, the power cut and what it removed', async () => {
  const store = program(
    'store.mjs',
    `import { existsSync, fsyncSync, openSync, writeSync } from 'node:fs';
    import { record } from ${JSON.stringify(new URL('../../../sim/notes.ts', import.meta.url))};
    record('listed', { ids: existsSync('/journal') ? [1] : [] });
    const file = openSync('/journal', 'a');
    writeSync(file, 'one');
    fsyncSync(file);
    record('stored', { id: 1 });
    for (let round = 0; ; round += 1) {
      await new Promise((resolve) => setTimeout(resolve, 1));
      record('ticked', { round });
    }`,
  );
  const journal = scenario({
    name: 'journal',
    disk: 'reordering',
    durationMs: 4_000,
    process: services({ store }, { from }),
    faults: [crashes({ power: 1, everyMs: [3_000, 3_200], downMs: [10, 20] })],
    properties: [nothingLost()],
  });
  const records: RunRecord[] = [];
  const { timeline = [] } = await firstFailing(journal, {
    onTimelineRecord: (one) => records.push(one),
  });
  expect(timeline.map(({ text, place }) => `${text} ${place}`).join('\n')).toMatch(
    /wrote 3 bytes to \/journal: one store.mjs:5\nfinished an fsync of \/journal store.mjs:6\nrecorded stored.*lost power.*the power cut removed \/journal: its folder was not synced.*recorded listed/s,
  );
  // Only timers near the evidence have taken a stack.
  expect(notedIn(records[0]!, 'timerRan').length).toBeLessThan(notedIn(records[0]!, 'recorded').length / 2);
});

test('a run is cut at its wrong read, and then shrinks although chance chooses the leader', async () => {
  // The first to send a heartbeat leads. The mistake: a leader answers without a quorum.
  const replica = program(
    'replica.mjs',
    `import { createSocket } from 'node:dgram';
    const others = [1, 2, 3].map((n) => 'replica-' + n).filter((name) => name !== process.env.HOSTNAME);
    let [term, value, leads] = [0, null, false];
    const timeout = setTimeout(() => ([term, leads] = [term + 1, true]), 100 + 200 * Math.random());
    const socket = createSocket('udp4', (data, { port, address }) => {
      const got = JSON.parse(data);
      if (got.term >= term) [term, value, leads] = [got.term, got.value, !timeout.refresh()];
      if (got.f === 'write' && leads) value = got.value;
      if (got.f) socket.send(JSON.stringify({ leads, value }), port, address);
    }).bind(7000);
    setInterval(() => leads && others.forEach((to) => socket.send(JSON.stringify({ term, value }), 7000, to)), 25);`,
  );
  const client = program(
    'client.mjs',
    `import { createSocket } from 'node:dgram';
    import { once } from 'node:events';
    let at = 0;
    async function ask(op) {
      const socket = createSocket('udp4');
      socket.send(JSON.stringify(op), 7000, 'replica-' + (1 + (at++ % 3)));
      const [data] = await once(socket, 'message', { signal: AbortSignal.timeout(50) }).finally(() => socket.close());
      const { leads, value } = JSON.parse(data);
      if (!leads) throw Object.assign(new Error('not the leader'), { outcome: 'fail' });
      at -= 1;
      return value;
    }
    export const read = () => ask({ f: 'read' });
    export const write = ({ value }) => ask({ f: 'write', value });`,
  );
  const register = scenario({
    name: 'register',
    clients: 2,
    durationMs: 12_000,
    process: services({ replica: { run: replica, replicas: 3 } }, { client, from }),
    workload: calls({ read: {}, write: ({ unique }) => ({ value: unique() }) }, { thinkMs: 150 }),
    faults: [partitions()],
    properties: [linearizable('cas-register')],
  });
  const { seed, findings } = await firstFailing(register, { withTimeline: false });
  const smaller: SmallerRun[] = [];
  const isSmall = ({ after }: SmallerRun): boolean => after.operations <= 6 && after.faults === 1;
  const answer = await inMacrotask(() =>
    shrinkRepro(register, { plan: register.plan(seed), decisions: [], resolutions: [] }, findings[0]!, {
      eventsMax: standardEventsMax,
      isLate: () => smaller.some(isSmall),
      onSmaller: (one) => smaller.push(one),
      onProgress: () => {},
    }),
  );
  const { run, before, after } = smaller[0]!;
  expect(after.faults).toBeLessThan(before.faults);
  expect(faultsOf(run.plan)).toEqual(
    faultsOf(register.plan(seed)).filter((fault) => startOf(fault) <= findings[0]!.evidence.at(-1)!.at),
  );
  expect(smaller.some(isSmall)).toBe(true);
  expect(answer.answer === 'shrunk' && answer.runs).toBeLessThan(30);
  expect(JSON.stringify(smaller)).not.toContain('isRetry');
});
