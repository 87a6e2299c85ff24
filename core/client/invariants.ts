/** What holds of the calls of a client between two inputs (see ../invariants.ts). */
import { broken } from '../invariants.ts';
import { isAcknowledged } from '../machine/acknowledged.ts';
import { never } from '../never.ts';
import type { Peer, PendingCall } from './calls.ts';
import type { Session } from './session.ts';

/** @param isCrowded the log had no room, so calls take turns */
export function checkCalls(
  calls: readonly PendingCall[],
  session: Session | null,
  peers: readonly Peer[],
  isCrowded: boolean,
): void {
  for (const { kind, state, dueUs, giveUpAtUs, wakeUp, open, peer } of calls) {
    if (wakeUp.atUs !== Math.min(dueUs, giveUpAtUs))
      throw broken('a call wakes its client in time', { kind, state, dueUs, giveUpAtUs, atUs: wakeUp.atUs });
    // A call that was told to wait may stand in the queue of repetitions.
    const getsTurn = state === 'waiting' || state === 'parked' || (state === 'inLine' && isCrowded);
    if (dueUs === never && !getsTurn) throw broken('a call without a deadline gets a turn', { kind, state });
    if (open.some((one) => one.peer.open.get(one.attempt) !== one))
      throw broken('the answer to an open attempt finds its call', { kind, state });
    if ((state === 'hello' || state === 'sent') && !peers.some((one) => one === peer))
      throw broken('no call waits for a replica that has left', { kind, state, replica: peer?.node });
  }
  const stale = peers.flatMap(({ open }) => [...open.values()]).find(({ call }) => call.state === 'ended');
  if (stale !== undefined) throw broken('the attempts of a call end with it', { attempt: stale.attempt });
  checkNumbers(calls, session);
}

/**
 * A number that is acknowledged too early loses its remembered reply, and one that never is fills the window.
 */
function checkNumbers(calls: readonly PendingCall[], session: Session | null): void {
  const inUse = new Set<number>();
  for (const { number, session: id, op, withdraws } of calls) {
    if (number > 0 && id !== session?.id)
      throw broken('a request ends with its session', { number, of: id, session: session?.id ?? null });
    if (number > 0) inUse.add(number);
    if (withdraws !== null && op?.f === 'cancel') inUse.add(withdraws.command.number);
  }
  if (session === null) return;
  const { acknowledged, inFlight, lastNumber } = session;
  const { floor, ranges } = acknowledged;
  const inRanges = ranges.reduce((sum, bound, i) => sum + (i % 2 === 0 ? -bound : bound + 1), 0);
  const isEarly = inUse.values().some((number) => isAcknowledged(floor, ranges, number));
  if (isEarly || inFlight !== inUse.size || lastNumber - floor - inRanges !== inFlight)
    throw broken('a session has acknowledged all numbers but those in use', {
      inUse: [...inUse],
      inFlight,
      lastNumber,
      floor,
      ranges,
    });
}
