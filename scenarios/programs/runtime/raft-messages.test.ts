import { expect, test } from 'vitest';
import { raftCounter } from './raft-messages.ts';
import type { System } from '../types.ts';

test.each([
  ['ok', 2],
  ['info', undefined],
])('a write that was read back counts as a success if another one ends with %s: %s', (last, successes) => {
  const counts = new Map<string, number | undefined>();
  const { on, end } = raftCounter({ ownRaft: {} } as System, (_, key, by) => void counts.set(key, by));
  const operations = [
    { op: { f: 'write', value: 'never read' }, outcome: 'info' },
    { op: { f: 'write', value: 'read back' }, outcome: 'info' },
    { op: { f: 'read' }, outcome: 'ok', value: 'read back' },
    { op: { f: 'write', value: 'last' }, outcome: last },
  ];
  for (const [id, operation] of operations.entries())
    for (const handle of [on.invoked, on.completed]) handle!({ id, ...operation } as never, {} as never);
  end!(0, undefined as never);
  expect(counts.get('acknowledged')).toBe(successes);
});
