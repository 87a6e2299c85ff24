import { expect, test } from 'vitest';
import { Client } from '../../core/client/client.ts';
import { never } from '../../core/never.ts';
import { sessionKept } from '../../properties/sessions/session-kept.ts';
import { scenario } from '../engine/author/define.ts';
import { mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replica, type ReplicaParts } from './replica-system.ts';
import { withQuietClients } from './session-workload.ts';

class SleepsWhenIdle extends Client {
  override nextWakeUs(): number {
    return this.pending === 0 ? never : super.nextWakeUs();
  }
}

function rulesBrokenWith(parts: ReplicaParts): readonly unknown[] {
  const quiet = scenario({
    name: 'quiet-clients',
    nodes: 3,
    clients: 16,
    durationMs: 20_000,
    process: replica({ sessionTtlMs: 10_000 }, parts),
    workload: withQuietClients(mix({ put: 1 }, { thinkMs: 1_000 }), 12_000),
    properties: [sessionKept],
  });
  return runSeed(quiet, 1).findings.map(({ rule }) => rule);
}

test('quiet clients depend on the renewal in the background', () => {
  expect(rulesBrokenWith({})).toEqual([]);
  expect(rulesBrokenWith({ client: (...made) => new SleepsWhenIdle(...made) })).toEqual(['not-renewed']);
});
