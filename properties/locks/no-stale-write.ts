/**
 * A client that slept past the end of its lease may still write with its old fencing token (Kleppmann 2016;
 * Burrows 2006, section 2.4). The group refuses such a write. So does a resource outside the group, as far as
 * it can know: it refuses a smaller token than one that it has accepted.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Property } from '../property.ts';
import { noteEvidence, onNotes, report, withHint } from '../from-notes/notes.ts';
import { followWrites, type Write } from './from-notes/tokens.ts';
import { grantEvidence, howItEnded } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type Seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

/** A resource outside the group emits this when it has made a write durable. */
type ResourceWrote = { kind: string; lock: string; token: number };

/** A fencing token, as a request names it. */
interface Guard {
  readonly lock: string;
  readonly token: number;
  readonly group?: unknown;
}

interface Holding {
  readonly grant: SeenKind<'lockGranted'>;
  end: SeenKind<'lockFreed'> | null;
}

/** Whether the holding stood when the entry at `place` was applied. */
function stoodAt({ grant, end }: Holding, place: number): boolean {
  return grant.o.index < place && (end === null || place < end.o.index);
}

interface ShownWrite {
  readonly token: number | string;
  readonly proof: Evidence;
}

function accepted(lock: string, token: number | string): string {
  return `accepted a write under token ${token} of lock ${lock}`;
}

function oldTokenAccepted(resource: string, lock: string, before: ShownWrite, now: ShownWrite): Violation {
  return {
    rule: 'resource-accepted-old-token',
    message: `${resource} ${accepted(lock, now.token)}, after one under token ${before.token}.`,
    about: { lock, token: Number(now.token) },
    expected: side(`${before.token} or above`, `${resource} had ${accepted(lock, before.token)}.`),
    observed: side(String(now.token), `${resource} ${accepted(lock, now.token)}.`),
    evidence: [before.proof, now.proof],
  };
}

/** Checks that no write passes under an old fencing token. */
export const noStaleWrite: Property = {
  id: 'no-stale-write',
  sentence:
    'A write that carries a fencing token is applied only while the lock is still held with that token. An external resource never accepts a lower token than it has already accepted.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'writes with a token');
    const nameOf = hostNamer(context);
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    /** The last grant of each lock; `ended` if the lock is free again. */
    const grants = new Map<string, SeenKind<'lockGranted'>>();
    const ended = new Map<string, SeenKind<'lockFreed'>>();
    /** The session that each token was granted to. */
    const sessions = new Map<number, number>();
    const outside = new Map<string, Seen<ResourceWrote>>();
    /** By lock and token: a client may hear of its write long after the holding has ended. */
    const holdings = new Map<string, Holding>();
    /** Requests under a guard that have not ended, by their ids. */
    const guarded = new Map<number, Guard>();

    const wrongCheck = (o: ObservationOf<'fenceChecked'>, e: Envelope): void => {
      const { lock, token, index, passed } = o;
      const grant = grants.get(lock);
      const end = ended.get(lock);
      const session = sessions.get(token);
      const its = session === undefined ? `token ${token}` : `${clients.nameOf(session)}’s token ${token}`;
      const server = nameOf(e.node);
      const holder = grant === undefined ? '' : clients.nameOf(grant.o.session);
      let since = `although lock ${lock} had never been granted`;
      let reason = `${lock} had never been granted.`;
      if (end !== undefined) {
        since = `${seconds(e.at - end.at)} after lock ${lock} had become free`;
        reason = `${lock} was free: the last holding ${howItEnded[end.o.reason]} at entry ${end.o.index}.`;
      } else if (grant !== undefined) {
        since = passed
          ? `${seconds(e.at - grant.at)} after lock ${lock} had passed to ${holder} with token ${grant.o.token}`
          : `although ${holder} held lock ${lock} with that token`;
        reason = `${lock}’s token is ${grant.o.token} since entry ${grant.o.index}, and ${holder} holds it.`;
      }
      const stands =
        end === undefined && grant !== undefined ? `whose token was ${grant.o.token}` : 'which was free';
      const did = passed ? 'applied' : 'refused';
      const text = `${passed ? 'let through' : 'refused'} a write under token ${token} of ${lock}, ${stands}`;
      context.fail({
        rule: passed ? 'stale-write-applied' : 'valid-write-refused',
        message: `${server} ${did} a write under ${its}, ${since}.`,
        about: { lock, token, entry: index, ...(session !== undefined && { session }) },
        expected: side(passed ? 'STALE_TOKEN' : 'ok', reason, end?.o.index ?? grant?.o.index),
        observed: side(passed ? 'ok' : 'STALE_TOKEN', `${server} ${did} the write under ${its}.`, index),
        evidence: [
          ...(grant === undefined ? [] : [grantEvidence(grant, clients)]),
          ...(end === undefined
            ? []
            : [evidence(end.o, end, `applied entry ${end.o.index}, by which lock ${lock} became free`)]),
          evidence(o, e, text),
        ],
      });
    };

    /**
     * A replica may forget to check the token. Then only the answer shows that the request was carried out.
     */
    const wrongAnswer = (o: ObservationOf<'completed'>, e: Envelope, { lock, token }: Guard): void => {
      const { place, id: operation } = o;
      const holding = holdings.get(`${lock} ${token}`);
      const end = holding?.end ?? null;
      const client = nameOf(e.node);
      const reason =
        holding === undefined
          ? `${lock} had never been granted with token ${token}`
          : end === null || place < end.o.index
            ? `${lock} was granted with token ${token} only at entry ${holding.grant.o.index}`
            : `${lock}’s holding with token ${token} ${howItEnded[end.o.reason]} at entry ${end.o.index}`;
      context.fail({
        rule: 'stale-write-answered',
        message: `A request of ${client} under token ${token} was carried out at entry ${place}, but ${reason}.`,
        about: { lock, token, operation, entry: place },
        expected: side('STALE_TOKEN', `${reason}.`, end?.o.index),
        observed: side('ok', `Entry ${place} carried out the request under token ${token}.`, place),
        evidence: [
          ...(holding === undefined ? [] : [grantEvidence(holding.grant, clients)]),
          ...(end === null
            ? []
            : [evidence(end.o, end, `applied entry ${end.o.index}, by which lock ${lock} became free`)]),
          {
            ...evidence(
              o,
              e,
              `was told that its request under token ${token} of ${lock} had been carried out`,
            ),
            operation,
          },
        ],
      });
    };

    const notes = followWrites(context, checked, (before, write, doubt) => {
      const show = (one: Write): ShownWrite => ({ token: one.token, proof: noteEvidence(one) });
      const resource = write.resource ?? (write.waitedUs === null ? nameOf(write.node) : 'The resource');
      const violation = oldTokenAccepted(resource, write.lock, show(before), show(write));
      const hasRestarted = before.node === write.node && before.boot !== write.boot;
      const hint = 'It restarted in between. If it only replayed its journal, make no note there.';
      report(context, withHint(violation, hasRestarted && hint), doubt);
    });

    return {
      on: {
        recorded: onNotes(context, notes),
        invoked(o) {
          const { f, guard } = (o.op ?? {}) as { readonly f?: unknown; readonly guard?: Guard };
          // Reads have no entry of their own. Tokens of another group are never valid here.
          if (guard === undefined || guard.group !== undefined || f === 'get' || f === 'getSiblings') return;
          guarded.set(o.id, guard);
        },
        completed(o, e) {
          const guard = guarded.get(o.id);
          if (guard === undefined) return;
          guarded.delete(o.id);
          const isRefused = (o.value as { readonly error?: unknown } | null)?.error !== undefined;
          if (o.outcome !== 'ok' || o.place === 0 || isRefused) return;
          const holding = holdings.get(`${guard.lock} ${guard.token}`);
          if (holding === undefined || !stoodAt(holding, o.place)) wrongAnswer(o, e, guard);
        },
        lockGranted: order.first((o, e) => {
          const grant = seen(o, e);
          holdings.set(`${o.lock} ${o.token}`, { grant, end: null });
          grants.set(o.lock, grant);
          ended.delete(o.lock);
          sessions.set(o.token, o.session);
        }),
        lockFreed: order.first((o, e) => {
          const end = seen(o, e);
          ended.set(o.lock, end);
          const grant = grants.get(o.lock);
          const holding = grant === undefined ? undefined : holdings.get(`${o.lock} ${grant.o.token}`);
          if (holding !== undefined) holding.end ??= end;
        }),
        fenceChecked: order.first((o, e) => {
          checked.count += 1;
          const isValid = !ended.has(o.lock) && grants.get(o.lock)?.o.token === o.token;
          if (o.passed !== isValid) wrongCheck(o, e);
        }),
        resourceWrote(o: ResourceWrote, e) {
          checked.count += 1;
          const { lock, token } = o;
          const before = outside.get(lock);
          const now = seen(o, e);
          outside.set(lock, now);
          if (before === undefined || token >= before.o.token) return;
          const show = (one: Seen<ResourceWrote>): ShownWrite => ({
            token: one.o.token,
            proof: evidence(one.o, one, accepted(lock, one.o.token)),
          });
          const resource = `${nameOf(e.node)}, a resource outside the group,`;
          context.fail(oldTokenAccepted(resource, lock, show(before), show(now)));
        },
      },
    };
  },
};
