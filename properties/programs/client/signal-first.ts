/** Checks the work under a lock, and a leadership, against the time for which the group keeps the lock. */
import { callWords, endWords, type CallAtWork } from './client-calls.ts';
import { AT_ONCE_US, clientProperty, SOON_US, type ClientRun } from './client-property.ts';
import type { Holding } from './group-log.ts';
import { WORK_THREW } from './notes.ts';

/** A lease that a calm client has got within this time is fresh. */
const FRESH_US = 1_000_000;

export const clientSignalFirst = clientProperty({
  id: 'client-signal-first',
  sentence:
    'Work under a lock, or as a leader, begins only with that lock, and keeps it until it ends. If the lock is lost, its signal aborts before the group frees the lock, and withLock() throws. A signal aborts only for a cause.',
  checks: 'works under locks',
  watch(run) {
    const holdingOf = ({ args, work }: CallAtWork): Holding | undefined =>
      run.log.holding(args.lock, work.token);
    /** By call: when its lease was last known to be renewed in time. */
    const renewedAt = new Map<string, number>();
    const fail = (rule: string, call: CallAtWork, what: string): void => {
      const { began, aborted, ended } = call.work;
      run.fail(rule, call.client, `${what}, in ${callWords(call)}`, began, aborted, ended, call.ended);
    };
    /** The group may be slow to free a lock, but the client must not count on that. */
    const checkLease = (call: CallAtWork, nowUs: number): void => {
      const endsUs = holdingOf(call)?.leaseEndsUs ?? Infinity;
      if (nowUs > endsUs && run.troubles.awakeSinceUs(call.client.host) < nowUs - AT_ONCE_US)
        fail(
          'signal-late',
          call,
          `still worked ${Math.ceil((nowUs - endsUs) / 1_000)} ms after the end of its lease, without an abort`,
        );
    };
    /** A holder renews after a third of its lease, so a fault finds it with about two thirds left. */
    const checkPatience = (call: CallAtWork): void => {
      const waitedMs = (call.work.aborted!.at - (renewedAt.get(call.id) ?? -Infinity)) / 1_000;
      const { ttlMs = 0 } = call.args;
      if (waitedMs >= ttlMs / 2) return;
      const what = `gave up a lease of ${ttlMs} ms only ${Math.floor(waitedMs)} ms after a fault had begun`;
      fail('abort-too-early', call, what);
    };
    return {
      workBegan(call) {
        const { client, cancelled, work } = call;
        const holding = holdingOf(call);
        run.checked();
        if (holding?.session?.client !== client.id || holding.freed !== undefined)
          fail('work-without-lock', call, `began to work with token ${work.token}, which it does not hold`);
        else if (Math.min(cancelled?.at ?? Infinity, client.ending?.began.at ?? Infinity) < work.began.at)
          fail(
            'work-after-cancel',
            call,
            'began to work after it had cancelled the wait or ended the client',
          );
        else if (call.method === 'campaign' && !holding.holder.endsWith(` ${call.id}`))
          fail('wrong-name', call, `leads under the name "${holding.holder}"`);
      },
      freed(holding) {
        const call = run.calls.workUnder(holding.lock, holding.token);
        const mistake = call === undefined ? null : mistakeInFreeing(run, call, holding.freed!);
        if (mistake !== null) fail(mistake[0], call!, mistake[1]);
      },
      workAborted(call) {
        const { began, aborted } = call.work;
        if (call.work.ended === undefined) checkLease(call, aborted!.at);
        const mayBeLost = aborted!.code === 'LOST' && !run.isCalmSince(call.client, began.at - FRESH_US);
        if (!mayBeLost && stopOf(call) === undefined)
          fail('abort-without-cause', call, `had its signal aborted with ${aborted!.code}, without a cause`);
        else if (stopOf(call) === undefined && holdingOf(call)?.freed === undefined) checkPatience(call);
      },
      workEnded(call) {
        if (call.work.aborted === undefined) checkLease(call, call.work.ended!.at);
        if (call.work.ended!.mayStart === true && holdingOf(call)?.freed !== undefined)
          fail(
            'may-start-without-lock',
            call,
            'was told by mayStart() that it holds a lock which it has lost',
          );
      },
      ended(call) {
        const { method, work, ended } = call;
        if (method !== 'withLock') return;
        if (work === undefined) {
          if (ended.code === undefined)
            run.fail('work-skipped', call.client, `got a result from ${callWords(call)} without work`, ended);
          return;
        }
        const atWork = { ...call, work };
        if (work.ended === undefined)
          return fail('ended-before-work', atWork, 'saw the call end before its work');
        const wasLost = (holdingOf(atWork)?.freed?.index ?? Infinity) <= work.ended.index;
        const wasAborted = (work.aborted?.at ?? Infinity) < work.ended.at;
        const isRight =
          work.ended.threw === true
            ? ended.code === WORK_THREW
            : ended.code !== undefined || (ended.result === call.id && !wasLost && !wasAborted);
        if (!isRight) fail('wrong-end', atWork, `got ${endWords(ended)}, which hides how its work has ended`);
      },
      *debts(nowUs) {
        for (const call of run.calls.atWork) {
          const { client, work } = call;
          if (run.isCalmSince(client, nowUs - FRESH_US)) renewedAt.set(call.id, nowUs);
          const proof = stopOf(call) ?? (holdingOf(call)?.freed && work.began);
          if (work.aborted !== undefined || proof === undefined) continue;
          const owed = `aborted the signal of the work that must stop in ${callWords(call)}`;
          yield { rule: 'no-abort', client, key: call.id, clock: 'awake', withinUs: AT_ONCE_US, owed, proof };
        }
      },
    };
  },
});

/** When the program has asked the work to stop. The signal of a campaign has no effect once that is won. */
function stopOf({ method, cancelled, resigned, client }: CallAtWork): CallAtWork['cancelled'] {
  return (method === 'campaign' ? resigned : cancelled) ?? client.ending?.began;
}

/** The group has freed the lock while the work runs. */
function mistakeInFreeing(
  run: ClientRun,
  { client, work }: CallAtWork,
  { at, reason }: NonNullable<Holding['freed']>,
): readonly [rule: string, what: string] | null {
  // A paused process cannot react. It owes the abort as soon as it runs again.
  if (work.aborted === undefined && run.troubles.awakeSinceUs(client.host) < at - AT_ONCE_US)
    return ['signal-late', `has lost its lock (${reason}) before its signal has aborted`];
  if (!run.isCalmSince(client, work.began.at - FRESH_US)) return null;
  // A closed client renews nothing, and its session lasts much longer than it would take to end it.
  const hasExpired =
    reason === 'expired' || (reason === 'session-ended' && at > (client.closed?.at ?? at) + SOON_US);
  if (client.closed !== undefined && hasExpired) return null;
  return ['lock-taken-from-work', `has lost its lock (${reason}) while its work ran, without a fault`];
}
