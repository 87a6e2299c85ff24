/**
 * A lock has one owner at a time, in the order of the log. This does not promise that two clients never both
 * believe that they hold it: fencing tokens are for that.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { Holders } from './from-notes/holders.ts';
import { grantEvidence } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

const howFreed = {
  released: 'was released by',
  expired: 'expired for',
  'session-ended': 'was freed with the session of',
} as const;

/** Checks that a lock has one holder at a time, with an open session. */
export const lockExclusion: Property = {
  id: 'lock-exclusion',
  sentence: 'A lock is granted only while it is free, and never to a client whose session has ended.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'grants');
    if (context.traits?.showsByNotes) return new Holders(context, checked);
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    const grants = new Map<string, SeenKind<'lockGranted'>>();
    const open = new Set<number>();

    /** Only the current holding can be entered again, renewed or ended. */
    const mustStand = (
      o: ObservationOf<'lockReentered'> | ObservationOf<'lockRenewed'> | ObservationOf<'lockFreed'>,
      e: Envelope,
      did: string,
    ): void => {
      const { lock, session, token, index } = o;
      const grant = grants.get(lock);
      if (grant !== undefined && grant.o.session === session && grant.o.token === token) return;
      const happened = `Lock ${lock} ${did} ${clients.nameOf(session)} with token ${token}`;
      const standing =
        grant === undefined
          ? 'no client held it'
          : `${clients.nameOf(grant.o.session)} held it with token ${grant.o.token}`;
      context.fail({
        rule: 'holding-is-gone',
        message: `${happened} at index ${index}, but ${standing}.`,
        about: { lock, token, session, entry: index },
        expected: side(
          grant === undefined ? `${lock} is free` : `token ${grant.o.token}`,
          `When entry ${index} was applied to ${lock}, ${standing}.`,
          grant?.o.index,
        ),
        observed: side(`token ${token}`, `${happened}.`, index),
        evidence: [
          ...(grant === undefined ? [] : [grantEvidence(grant, clients)]),
          evidence(o, e, `applied entry ${index}: ${happened}`),
        ],
      });
    };

    return {
      on: {
        sessionOpened: order.first((o) => open.add(o.session)),
        sessionEnded: order.first((o) => open.delete(o.session)),
        lockGranted: order.first((o, e) => {
          checked.count += 1;
          const { lock, session, token, index } = o;
          const before = grants.get(lock);
          const grant = seen(o, e);
          grants.set(lock, grant);
          if (before === undefined && open.has(session)) return;
          const client = clients.nameOf(session);
          const about = { lock, token, session, entry: index };
          const observed = side(
            `granted to ${client}`,
            `Entry ${index} granted ${lock} to ${client}.`,
            index,
          );
          if (before === undefined) {
            context.fail({
              rule: 'session-not-open',
              message: `Lock ${lock} was granted at index ${index} to ${clients.sessionOf(session)}, which was not open.`,
              about,
              expected: side('no grant', 'A lock is granted only to an open session.'),
              observed,
              evidence: [grantEvidence(grant, clients)],
            });
            return;
          }
          const holds = `${clients.nameOf(before.o.session)} held`;
          context.fail({
            rule: 'two-holders',
            message: `Lock ${lock} was granted to ${client} at index ${index}, while ${holds} it with token ${before.o.token}.`,
            about,
            expected: side('no grant', `${holds} ${lock} with token ${before.o.token}.`, before.o.index),
            observed,
            evidence: [grantEvidence(before, clients), grantEvidence(grant, clients)],
          });
        }),
        lockReentered: order.first((o, e) => mustStand(o, e, 'was acquired again by')),
        lockRenewed: order.first((o, e) => mustStand(o, e, 'was renewed by')),
        lockFreed: order.first((o, e) => {
          mustStand(o, e, howFreed[o.reason]);
          grants.delete(o.lock);
        }),
        // `applied` comes after all transitions of an entry.
        applied(o, e) {
          if (o.index !== order.top || !order.isFirst(o.index, e)) return;
          for (const [lock, grant] of grants) {
            const { session, token } = grant.o;
            if (open.has(session)) continue;
            const its = clients.sessionOf(session);
            context.fail({
              rule: 'held-without-session',
              message: `Lock ${lock} was still held with token ${token} after index ${o.index}, but ${its} had ended.`,
              about: { lock, token, session, entry: o.index },
              expected: side(`${lock} is free`, `A lock is freed when ${its} ends.`),
              observed: side('still held', `No entry up to ${o.index} freed ${lock}.`, o.index),
              evidence: [
                grantEvidence(grant, clients),
                evidence(o, e, `applied entry ${o.index}, after which ${its} is not open`),
              ],
            });
          }
        },
      },
    };
  },
};
