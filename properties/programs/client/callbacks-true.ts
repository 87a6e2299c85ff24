/** Checks `onConnected`, `onDisconnected` and `onSessionLost` against the faults and the group's log. */
import type { Client, Moment } from './client-calls.ts';
import { clientProperty, SOON_US, type ClientRun, type Debt } from './client-property.ts';

/** A link gives up a silent connection after this time. Each fault may double it, up to the maximum. */
const SILENCE_US = { first: 1_250_000, max: 10_000_000 } as const;
/** The first attempt to connect gives up after this time. */
const HANDSHAKE_US = 1_500_000;

interface Told {
  /** The last of `onConnected` and `onDisconnected`. */
  link?: Moment & { readonly name: string };
  sessionsLost: number;
}

export const clientCallbacksTrue = clientProperty({
  id: 'client-callbacks-true',
  sentence:
    'onConnected and onDisconnected take turns, and soon say whether the client can reach a replica. onSessionLost is called once for each session that the group has ended against the will of the client.',
  checks: 'callbacks',
  watch(run) {
    const all = new Map<Client, Told>();
    const toldTo = (client: Client): Told =>
      all.get(client) ?? all.set(client, { sessionsLost: 0 }).get(client)!;
    return {
      callback(client, note) {
        const told = toldTo(client);
        const fail = (rule: string, why: string): void =>
          run.fail(rule, client, `had its ${note.name} called ${why}`, told.link, note);
        run.checked();
        if (note.at > (client.closed?.at ?? Infinity)) fail('after-close', 'after the end of its client');
        if (note.name === 'onSessionLost') {
          told.sessionsLost += 1;
          const expired = run.log.sessionsOf(client.id).filter(({ end }) => end === 'expired');
          if (told.sessionsLost > expired.length)
            fail('session-not-lost', 'although no further session has expired');
          return;
        }
        if (note.name === told.link?.name) fail('called-twice', 'twice in a row');
        if (note.name === 'onDisconnected') {
          if (!note.reason) fail('no-reason', 'without a reason');
          if (run.troubles.connectableSinceUs(client.host) <= note.at)
            fail('not-cut-off', 'although it can reach a replica');
        } else if (isCutOffThroughout(run, client, note.at))
          fail('not-connected', 'although it can reach no replica');
        told.link = note;
      },
      *debts() {
        for (const client of run.calls.clients.values())
          if (client.ending === undefined && !client.hasCrashed) yield* debtsOf(run, client, toldTo(client));
      },
    };
  },
});

/** Messages that were under way when a fault began still arrive, and a paused client reads them later. */
function isCutOffThroughout({ troubles }: ClientRun, { host }: Client, nowUs: number): boolean {
  return Math.max(troubles.cutOffSinceUs(host), troubles.awakeSinceUs(host)) < nowUs - SOON_US;
}

function* debtsOf({ log, troubles }: ClientRun, client: Client, told: Told): Iterable<Debt> {
  const proof = told.link ?? client.created;
  const soon = { client, clock: 'calm', withinUs: SOON_US, proof } as const;
  const key = `${client.id} ${proof.at}`;
  if (told.link?.name !== 'onConnected')
    yield {
      ...soon,
      rule: 'no-on-connected',
      key,
      owed: 'called onConnected for the group that it can reach',
    };
  if (told.link?.name !== 'onDisconnected') {
    const silenceUs = Math.min(
      SILENCE_US.max,
      SILENCE_US.first * (1 << Math.min(3, Math.max(0, troubles.faultsOf(client.host) - 1))),
    );
    yield {
      ...soon,
      rule: 'no-on-disconnected',
      key,
      clock: 'awake',
      sinceUs: Math.max(troubles.cutOffSinceUs(client.host), proof.at),
      withinUs: silenceUs + HANDSHAKE_US + SOON_US,
      owed: 'called onDisconnected for the group that it cannot reach',
    };
  }
  const lost = log.sessionsOf(client.id).filter(({ isUsed, end }) => isUsed && end === 'expired').length;
  if (told.sessionsLost < lost) {
    const owed = 'called onSessionLost for the session that it has lost';
    yield { ...soon, rule: 'no-on-session-lost', key: `${client.id} ${lost}`, owed };
  }
}
