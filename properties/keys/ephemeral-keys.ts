/**
 * An ephemeral key tells others that its owner lives. So it must go with its session, and not with another
 * one. The last write of a key decides who owns it.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';
import { entryEvidence, type KeyEntry } from '../watches/change-book.ts';

/** Checks that ephemeral keys end exactly with their sessions. */
export const ephemeralKeys: Property = {
  id: 'ephemeral-keys',
  sentence:
    'When the session of a client ends, the ephemeral keys that it was the last to write are removed, and no other key is.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'writes and ends of sessions');
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    const lastWrites = new Map<string, KeyEntry>();
    /** The session with which each write was applied, by its index. */
    const owners = new Map<number, number>();
    const ephemeralCalls = new Set<number>();
    /** The sessions that the present entry has ended. */
    let ended: SeenKind<'sessionEnded'>[] = [];

    function checkRemoved(removed: KeyEntry, write: KeyEntry): void {
      const [end] = ended;
      // An entry that ends sessions carries no `delete`.
      if (end === undefined || ended.some(({ o }) => o.session === write.o.session)) return;
      const { key, index } = removed.o;
      const owner = write.o.session === 0 ? 'no session' : clients.sessionOf(write.o.session);
      context.fail({
        rule: 'removed-with-another',
        message: `Key ${key} was removed at the end of ${clients.sessionOf(end.o.session)}, but it belonged to ${owner} since entry ${write.o.index}.`,
        about: { key, session: end.o.session, entry: index },
        expected: side('kept', `Entry ${write.o.index} gave ${key} to ${owner}.`, write.o.index),
        observed: side('removed', `Entry ${index} removed it.`, index),
        evidence: [entryEvidence(write), entryEvidence(removed)],
      });
    }

    function checkEnded(end: SeenKind<'sessionEnded'>): void {
      checked.count += 1;
      const { session, index, reason } = end.o;
      const left = [...lastWrites.values()].find(({ o }) => o.session === session);
      if (left === undefined) return;
      context.fail({
        rule: 'outlived-session',
        message: `Key ${left.o.key} is still there, although ${clients.sessionOf(session)} has ${reason} at entry ${index}.`,
        about: { key: left.o.key, session, entry: index },
        expected: side('removed', `Entry ${left.o.index} gave ${left.o.key} to that session.`, left.o.index),
        observed: side('kept', `Entry ${index} ended the session, and left the key.`, index),
        evidence: [entryEvidence(left), evidence(end.o, end, `ended session ${session}`)],
      });
    }

    function checkAcknowledged(o: ObservationOf<'completed'>, e: Envelope): void {
      checked.count += 1;
      const { done = true, error } = (o.value ?? {}) as { done?: boolean; error?: string };
      if (o.outcome !== 'ok' || !done || error !== undefined || owners.get(o.place) === o.session) return;
      context.fail({
        rule: 'not-attached',
        message: `An ephemeral write of ${clients.sessionOf(o.session)} was acknowledged, but entry ${o.place} gave no key to that session.`,
        about: { session: o.session, entry: o.place },
        expected: side('ephemeral', 'The client asked for that.'),
        observed: side('not ephemeral', `Entry ${o.place} did not attach the key.`, o.place),
        evidence: [evidence(o, e, 'was told that its write had happened')],
      });
    }

    return {
      on: {
        invoked({ id, op }) {
          if ((op as { f?: unknown }).f === 'putEphemeral') ephemeralCalls.add(id);
        },
        completed(o, e) {
          if (ephemeralCalls.delete(o.id)) checkAcknowledged(o, e);
        },
        sessionEnded: order.first((o, e) => ended.push(seen(o, e))),
        keyChanged: order.first((o, e) => {
          const write = lastWrites.get(o.key);
          lastWrites.delete(o.key);
          if (o.value !== null) {
            lastWrites.set(o.key, seen(o, e));
            owners.set(o.index, o.session);
          } else if (write !== undefined) checkRemoved(seen(o, e), write);
        }),
        applied: order.first(() => {
          ended.forEach(checkEnded);
          ended = [];
        }),
      },
    };
  },
};
