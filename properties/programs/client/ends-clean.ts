/** Checks `close()` and `leave()`, and what a client does after them. */
import { callWords, endWords, type Call, type Client, type EndedCall } from './client-calls.ts';
import {
  AT_ONCE_US,
  BY_ITS_CLOCK,
  clientProperty,
  SLACK_US,
  SOON_US,
  type ClientRun,
  type Debt,
} from './client-property.ts';
import type { GroupLog, Session } from './group-log.ts';

export const clientEndsClean = clientProperty({
  id: 'client-ends-clean',
  sentence:
    "leave() waits for the client's work, and returns when its locks, participants and ephemeral keys are gone. After that, or after close(), pending calls end at once, and new ones throw CLOSED.",
  checks: 'ends of clients',
  watch: (run) => ({
    ended(call) {
      const { client, method, began, ended } = call;
      const isFirstEnd = call === client.ending;
      if (isFirstEnd) run.checked();
      let mistake: string | null = null;
      if (isFirstEnd && method === 'leave') mistake = mistakeInLeave(run, call);
      else if (method === 'close' && ended.code !== undefined) mistake = 'close() never throws';
      else if (isAfterEnd(call) && ended.code !== 'CLOSED') mistake = 'its client had ended before';
      if (mistake === null) return;
      const what = `got ${endWords(ended)} from ${callWords(call)}, but ${mistake}`;
      run.fail(method === 'leave' ? 'wrong-leave' : 'not-closed', client, what, began, ended);
    },
    *debts() {
      for (const call of run.calls.open) yield* debtsOfCall(call);
      for (const client of run.calls.clients.values()) {
        if (!owesItsKeys(run, client)) continue;
        const owed = 'removed the ephemeral keys of its closed client';
        const proof = client.closed!;
        yield { rule: 'keys-kept', client, key: client.id, clock: 'calm', withinUs: SOON_US, owed, proof };
      }
    },
  }),
});

function isAfterEnd({ client, method, began }: Call): boolean {
  const mayRepeat = method === 'close' || method === 'leave' || method === 'resign';
  return !mayRepeat && began.at > (client.closed?.at ?? Infinity);
}

/** When the last work of the client has ended. Infinity if one still runs. */
function workEndedUs({ calls }: Client): number {
  return Math.max(0, ...calls.map(({ work }) => (work === undefined ? 0 : (work.ended?.at ?? Infinity))));
}

function possessionsOf(log: GroupLog, client: Client): { keys: string[]; others: string[] } {
  const isOwn = ({ session }: { session: Session | undefined }): boolean => session?.client === client.id;
  const locks = log.holdings.filter((one) => one.freed === undefined && isOwn(one));
  const names = [...log.participants].filter(([, one]) => isOwn(one));
  return {
    keys: log
      .keysAt(log.index)
      .filter(isOwn)
      .map(({ key }) => `the key ${key}`),
    others: [
      ...locks.map(({ lock }) => `the lock ${lock}`),
      ...names.map(([name]) => `the participant ${name}`),
    ],
  };
}

function mistakeInLeave(run: ClientRun, { client, args, began, ended }: EndedCall): string | null {
  const patientUntilUs = began.at + args.waitMs! * 1_000 * BY_ITS_CLOCK;
  switch (ended.code) {
    case undefined: {
      if (workEndedUs(client) === Infinity) return 'its work still runs';
      // A paused process finds both its timer and the end of the work due.
      const isLate = workEndedUs(client) > began.at + args.waitMs! * 1_000 + SLACK_US;
      if (isLate && run.troubles.awakeSinceUs(client.host) < began.at)
        return 'its work has outlasted its waitMs';
      const { keys, others } = possessionsOf(run.log, client);
      const [kept] = [...others, ...keys];
      return kept === undefined ? null : `its session still has ${kept}`;
    }
    case 'WORK_NOT_ENDED':
      return Math.min(ended.at, workEndedUs(client)) < patientUntilUs
        ? 'no work has outlasted its waitMs'
        : null;
    case 'FAILED':
    case 'UNKNOWN':
      return run.isCalmSince(client, began.at) ? 'no fault was in its way' : null;
    default:
      return 'leave() has no such error';
  }
}

function* debtsOfCall(call: Call): Iterable<Debt> {
  const { client, method, began, work, id: key } = call;
  if (method === 'leave') {
    const waitUs = call.args.waitMs! * 1_000;
    const debt = { client, key, owed: 'finished leave()', proof: began };
    const sinceUs = Math.min(began.at + waitUs, Math.max(began.at, workEndedUs(client)));
    yield { ...debt, rule: 'leave-stuck', clock: 'calm', sinceUs, withinUs: SOON_US };
    const withinUs = waitUs + 2 * client.giveUpUs + SOON_US;
    yield { ...debt, rule: 'leave-never-gives-up', clock: 'awake', sinceUs: began.at, withinUs };
  } else if (client.closed !== undefined && (work === undefined || work.ended !== undefined)) {
    const owed = `finished ${callWords(call)} of the client that it has ended`;
    yield {
      rule: 'call-outlives-client',
      client,
      key,
      clock: 'awake',
      withinUs: AT_ONCE_US,
      owed,
      proof: client.closed,
    };
  }
}

/** `close()` ends the session, unless that could take a lock or a place at a barrier away. */
function owesItsKeys(run: ClientRun, client: Client): boolean {
  const { ending, closed } = client;
  if (ending?.method !== 'close' || !run.isCalmSince(client, closed!.at)) return false;
  // The release that follows the end of work may still have been under way.
  if (workEndedUs(client) > closed!.at - SOON_US / 4) return false;
  if (run.log.sessionsOf(client.id).every(({ end }) => end !== undefined)) return false;
  const { keys, others } = possessionsOf(run.log, client);
  return keys.length > 0 && others.length === 0;
}
