/**
 * The errors of statements that have waited for a lock in vain, and what PostgreSQL tells about such a lock.
 */
import type { Outcome } from './locks.ts';
import { refusal } from './protocol.ts';

export const FIRST_PID = 42;

/**
 * The condition for the rows of `pg_locks` about the lock that a backend met, from PostgreSQL's error
 * context.
 */
export function conditionOf(context: string): string {
  const [, transaction] = /on transaction (\d+)/.exec(context) ?? [];
  if (transaction !== undefined) return `locktype = 'transactionid' and transactionid = '${transaction}'`;
  const [, high, low, kind] = /on advisory lock \[\d+,(\d+),(\d+),(\d+)\]/.exec(context) ?? [];
  if (high !== undefined)
    return `locktype = 'advisory' and classid = ${high} and objid = ${low} and objsubid = ${kind}`;
  const [, relation] = /relation (\d+)/.exec(context) ?? [];
  return relation === undefined ? 'true' : `relation = ${relation}`;
}

/** The lock in that context: `ShareLock on transaction 742`. */
export function waitIn(context: string): string {
  return /^waiting for (.*)$/m.exec(context)?.[1] ?? 'a lock';
}

/** @param context of the statement when it met the lock */
export function refusalOf(outcome: Exclude<Outcome, 'free'>, context: string): Uint8Array {
  const where = context.replace(/^waiting for .*\n?/m, '').trim();
  const from = where === '' ? [] : [`W${where}`];
  if (typeof outcome === 'string') {
    const [code, limit] = outcome === 'lockMs' ? ['55P03', 'lock timeout'] : ['57014', 'statement timeout'];
    const text = `canceling statement due to ${limit}`;
    return refusal(code!, text, 'ERROR', [...from, 'Fpostgres.c', 'RProcessInterrupts']);
  }
  const { circle } = outcome;
  const lines = circle.map(({ backend, lock }, i) => {
    const next = circle[(i + 1) % circle.length]!.backend;
    return `Process ${FIRST_PID + backend} waits for ${lock}; blocked by process ${FIRST_PID + next}.`;
  });
  const more = [`D${lines.join('\n')}`, 'HSee server log for query details.', ...from];
  return refusal('40P01', 'deadlock detected', 'ERROR', [...more, 'Fdeadlock.c', 'RDeadLockReport']);
}
