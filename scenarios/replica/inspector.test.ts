import { expect, test } from 'vitest';
import { createMachine } from '../../core/machine/machine.ts';
import { Replica } from '../../core/replica/replica.ts';
import { invariantsHold, recoveryRehearsed } from '../../properties/raft/self-checks.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { replace, tamperedRaft } from '../bugs/bug.ts';
import { scenario } from '../engine/author/define.ts';
import { mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replica, type ReplicaParts } from './replica-system.ts';

const faults = [crashes({ everyMs: [500, 1_000], downMs: [50, 300], power: 0.5 })];

function runWith(parts: ReplicaParts, properties = [invariantsHold, recoveryRehearsed], more = {}) {
  const process = replica({ snapshotEvery: 20, keptBehind: 0 }, parts);
  const workload = mix({ put: 1, get: 1 });
  const spec = { name: 'inspected', nodes: 3, clients: 2, durationMs: 3_000, process, workload, properties };
  return runSeed(scenario({ ...spec, ...more }), 1, { withTimeline: false });
}

test('the checks accept the core, and change nothing in its run', () => {
  const checked = runWith({}, undefined, { faults });
  expect(checked.findings).toEqual([]);
  expect(checked.hash).toBe(runWith({}, [], { faults }).hash);
});

test('a finding names the first input after which a table was wrong, although few inputs check it', () => {
  let appendedAt = 0;
  const parts = tamperedRaft((s) =>
    replace(s, 'append', (append) => (entry, leading) => {
      append(entry, leading);
      if (leading && entry.index === 30) s.uncommittedBytes += 1;
    }),
  );
  const process = replica({}, parts);
  const spec = { name: 'miscount', nodes: 3, clients: 2, durationMs: 6_000, workload: mix({ put: 1 }) };
  const { findings } = runSeed(scenario({ ...spec, process, properties: [invariantsHold] }), 1, {
    listener: { entryAppended: (o, e) => o.leading && o.index === 30 && (appendedAt = e.at) },
  });
  expect(findings[0]?.message).toMatch(
    /^After the message “request .*” from c\d, n\d has broken an invariant: a leader counts the bytes that are not committed\. The values are counted \d+, uncommittedBytes \d+\.$/,
  );
  expect(findings[0]?.evidence.map(({ at }) => at)).toEqual([appendedAt]);
});

test('without any crash, a rehearsal finds a snapshot whose name is not made durable', () => {
  const make: ReplicaParts['make'] = (ports, options) => {
    replace(ports.disk, 'fsyncFolder', (sync) => (_folder, token) => sync('', token));
    return new Replica(ports, options);
  };
  expect(runWith({ make }).findings).toMatchObject([{ property: 'recovery-rehearsed' }]);
});

test('without any crash, a rehearsal finds a machine that does not restore its snapshot', () => {
  const machine = () => Object.assign(createMachine(), { restore() {} });
  const [finding] = runWith({ options: { machine } }).findings;
  expect(finding?.message).toContain('recovery leads to the same state of the machine');
});
