/** Checks when calls end, and with which errors. Streams, `close()` and `leave()` have other checkers. */
import { callWords, type Call, type EndedCall } from './client-calls.ts';
import {
  BY_ITS_CLOCK,
  clientProperty,
  SLACK_US,
  SOON_US,
  type ClientRun,
  type Debt,
} from './client-property.ts';
import { WORK_THREW } from './notes.ts';

/** A cancelled call gives the group so long to confirm. */
const CONFIRM_US = 1_000_000;

const ofOtherCheckers: readonly string[] = ['watch', 'observe', 'close', 'leave'];

export const clientCallsEnd = clientProperty({
  id: 'client-calls-end',
  sentence:
    'A call of GroupClient ends in the time that the manual gives it, and soon if no fault is in its way. It throws only an error that has a cause, and does not give up early.',
  checks: 'calls',
  watch: (run) => ({
    ended(call) {
      const { method, began, ended, client } = call;
      if (ofOtherCheckers.includes(method)) return;
      run.checked();
      if (ended.code === undefined || hasCause(run, call, ended.code)) return;
      const ms = Math.floor((ended.at - began.at) / 1_000);
      const what = `got the error ${ended.code} from ${callWords(call)} after ${ms} ms, without a cause`;
      run.fail('error-without-cause', client, what, began, ended);
    },
    *debts() {
      for (const call of run.calls.open) if (!ofOtherCheckers.includes(call.method)) yield* debtsOf(call);
    },
  }),
});

function* debtsOf(call: Call): Iterable<Debt> {
  const { client, method, began, cancelled, work, args } = call;
  const { giveUpUs } = client;
  const debt = (rule: string, clock: Debt['clock'], sinceUs: number, withinUs: number): Debt => {
    const owed = `finished ${cancelled === undefined ? '' : 'the cancelled '}${callWords(call)}`;
    return { rule, client, key: call.id, clock, sinceUs, withinUs, owed, proof: cancelled ?? began };
  };
  if (cancelled !== undefined && work === undefined) {
    // A campaign whose wait fails while it is being cancelled begins another one, and cancels that.
    const waits = method === 'campaign' ? 2 : 1;
    yield debt('cancel-ignored', 'awake', cancelled.at, waits * CONFIRM_US + SLACK_US);
  }
  if (method === 'campaign' || (work !== undefined && work.ended === undefined)) return;
  const sinceUs = (work?.ended ?? began).at;
  // The group counts a wait from when it has got the request, and a new leader counts it anew.
  const waitUs = work === undefined ? (args.waitMs ?? 0) * 1_000 : 0;
  if (method !== 'arrive') yield debt('call-stuck', 'calm', sinceUs, waitUs + SOON_US);
  // An arrival may first wait as long for the cancel of the one before.
  const waits = method === 'arrive' ? 2 : 1;
  yield debt('never-gives-up', 'awake', sinceUs, waits * waitUs + requestsOf(call) * giveUpUs + SLACK_US);
}

/** How many requests a call may make one after another. Each has the whole time to give up. */
function requestsOf({ method }: Call): number {
  if (method === 'withLock' || method === 'list' || method === 'update') return 5;
  return method === 'register' || method === 'arrive' ? 2 : 1;
}

function hasCause(run: ClientRun, call: EndedCall, code: string): boolean {
  const { client, method, args, began, ended, cancelled } = call;
  const hasLasted = (us: number): boolean => ended.at - began.at >= us * BY_ITS_CLOCK;
  const isTroubled = !run.isCalmSince(client, began.at);
  const isEnding = client.ending !== undefined;
  if (code === 'CLOSED') return isEnding;
  if (code === 'CANCELLED') return cancelled !== undefined || (isEnding && method !== 'arrive');
  if (method === 'campaign') return isEnding;
  if (method === 'withLock') {
    if (code === WORK_THREW) return call.work?.ended?.threw === true;
    if (code === 'BUSY') return args.waitMs === 0;
    if (code === 'TIMEOUT') return hasLasted(args.waitMs! * 1_000) || cancelled !== undefined || isEnding;
    if (code === 'UNKNOWN' && wasCutShort(call)) return true;
    return isTroubled && ['UNKNOWN', 'NOT_GRANTED', 'LOST', 'STALE_TOKEN', 'LEASE_TOO_SHORT'].includes(code);
  }
  // The checkers of results and of arrivals know whether the group's own refusals are true.
  if (code !== 'FAILED' && code !== 'UNKNOWN') return /^[A-Z_]+$/.test(code);
  if (wasCutShort(call)) return true;
  if (method === 'arrive' && hasLasted(args.waitMs! * 1_000)) return true;
  const hasLostSession = run.log.sessionsOf(client.id).some(({ end }) => end !== undefined);
  return isTroubled && (hasLasted(client.giveUpUs) || hasLostSession);
}

/** `close()` ends the pending calls. `leave()` first waits for those that it finds, for as long as it may. */
function wasCutShort(call: EndedCall): boolean {
  const { client, began, ended } = call;
  const { ending } = client;
  if (ending === undefined) return false;
  if (ending.method === 'close' || ended.at - ending.began.at >= ending.args.waitMs! * 1_000 * BY_ITS_CLOCK)
    return true;
  // An arrival waits for the cancel of the one before, so `leave()` may not find it yet.
  return call.method === 'arrive' && began.at > ending.began.at - SLACK_US;
}
