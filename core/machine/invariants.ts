/** What holds between the parts of a machine after each entry. Each part also checks its own tables. */
import { broken } from '../invariants.ts';
import { isAcknowledged } from './acknowledged.ts';
import type { MachineState } from './state.ts';

interface Request {
  readonly session: number;
  readonly number: number;
}

export function checkMachine({ sessions, locks, barriers, ephemeral }: MachineState): void {
  sessions.check();
  locks.check();
  const requireOpen = (session: number, owned: Record<string, string>): void => {
    if (sessions.find(session) === undefined)
      throw broken('what belongs to a session ends with it', { session, ...owned });
  };
  const queued: Request[] = [];
  for (const { name, owner, queue } of locks.all()) {
    if (owner !== null) requireOpen(owner.session, { lock: name });
    for (const { session } of queue) requireOpen(session, { lock: name });
    queued.push(...queue);
  }
  for (const barrier of barriers.all()) {
    barrier.check();
    for (const { session } of barrier.participants.values()) requireOpen(session, { barrier: barrier.name });
    queued.push(...barrier.waiting);
  }
  for (const [session, keys] of ephemeral.bySession) requireOpen(session, { key: [...keys].join(', ') });
  for (const { session: id, number } of queued) {
    const session = sessions.find(id);
    if (session === undefined || isAcknowledged(session.floor, session.ranges, number)) continue;
    if (sessions.remembered(session, number)?.waits !== true)
      throw broken('a request in a queue has no final reply', { session: id, number });
  }
}
