/**
 * A client that is alive keeps its session, and with it its locks and ephemeral keys. Faults may keep every
 * renewal from the leader, so an expiry is a violation only if the run shows another cause.
 */
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { inOrder } from '../in-order.ts';
import type { Handlers, Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { leasesRenewed } from './leases-renewed.ts';
import type { SeenKind } from '../seen.ts';
import { SessionClients } from './session-clients.ts';
import { followSessions, type SessionLife } from './session-lives.ts';

/** A default client waits 300 ms for a response, and up to 50 ms after a refusal. */
const USUAL_RETRY_US = 350_000;

/** Why a session should have lived on. */
interface Objection {
  readonly rule: string;
  readonly reason: string;
  readonly since: SessionLife['renewal'];
  readonly proof?: Evidence;
}

interface RunFacts {
  readonly nameOf: (host: number) => string;
  /** A client that tries to renew sends something at least so often. */
  readonly silenceMaxUs: number;
  readonly progressBoundUs: number;
  /** By host: since when it has been connected to a healthy quorum. */
  readonly healedAt: number[];
}

function objectionToExpiry(life: SessionLife, at: number, run: RunFacts): Objection | null {
  const { ttlUs, renewal, lastEntry: since, client, silence, outage } = life;
  if (at - renewal.at < ttlUs) {
    const reason = `Only ${seconds(at - renewal.at)} of its time to live of ${seconds(ttlUs)} had passed since entry ${renewal.o.index}.`;
    return { rule: 'expired-early', reason, since: renewal };
  }
  if (client === null) return null;
  const name = run.nameOf(client);
  if (silence.lengthUs > run.silenceMaxUs) {
    const length = seconds(silence.lengthUs);
    return {
      rule: 'not-renewed',
      reason: `${name} was running and a renewal was due, but it did not try to send one for ${length}.`,
      since,
      proof: { at: silence.from, node: client, text: `sent no renewal for the next ${length}` },
    };
  }
  // Replicas notice an outage late, so they may count a part of it.
  if (at - renewal.at - outage.lengthUs < ttlUs / 2) {
    const reason = `The group had no leader for ${seconds(outage.lengthUs)} of the ${seconds(at - renewal.at)} since entry ${renewal.o.index}, so ${name} had too little time to renew it.`;
    return { rule: 'expired-by-outage', reason, since: renewal };
  }
  const healthyUs = at - Math.max(run.healedAt[client] ?? Infinity, life.dueAt);
  if (healthyUs <= run.progressBoundUs) return null;
  const reason = `A renewal had been due for ${seconds(healthyUs)} in which ${name} and a quorum had no faults.`;
  return { rule: 'expired-without-faults', reason, since };
}

/** Checks that sessions, and the leases that the client library renews, are not lost without a cause. */
export const sessionKept: Property = {
  id: 'session-kept',
  sentence:
    'A session lasts for its time to live after each renewal. A running client loses neither its session nor the lease of a lock while it could have renewed them.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const { servers, firstClient = servers.length, timings, progressBoundUs } = context;
    const checked = checkedCount(context, 'sessions');
    const clients = SessionClients.of(context);
    // A client may wait at each server in turn for the response to a `hello` that it had sent long before.
    const silenceMaxUs = (firstClient + 2) * (timings?.clientRetryUs ?? USUAL_RETRY_US);
    const run: RunFacts = { nameOf: hostNamer(context), silenceMaxUs, progressBoundUs, healedAt: [] };

    const check = (life: SessionLife, end: SeenKind<'sessionEnded'>): void => {
      const objection = end.o.reason === 'expired' ? objectionToExpiry(life, end.at, run) : null;
      if (objection === null) return;
      const { rule, reason, since, proof } = objection;
      const { session, index } = end.o;
      const name = clients.sessionOf(session);
      const did = since.o.kind === 'sessionOpened' ? 'opened' : 'renewed';
      context.fail({
        rule,
        message: `Entry ${index} let ${name} expire. ${reason}`,
        about: { session, entry: index },
        expected: side('session open', `Entry ${since.o.index} had ${did} it.`, since.o.index),
        observed: side('session expired', reason, index),
        evidence: [
          evidence(
            since.o,
            since,
            `applied entry ${since.o.index}, which ${did} ${name} for ${seconds(life.ttlUs)}`,
          ),
          ...(proof === undefined ? [] : [proof]),
          evidence(end.o, end, `applied entry ${index}, by which ${name} expired`),
        ],
      });
    };
    const healings: Handlers = {
      healed({ hosts }, { at }) {
        for (const host of hosts) run.healedAt[host] ??= at;
      },
    };
    const sessions = followSessions(() => (checked.count += 1), check);
    return { on: inOrder([healings, sessions, leasesRenewed(context)]) };
  },
};
