/**
 * Every healthy member answers or refuses each request that reaches it. This is observed at the replica, so
 * a lost message accuses nobody, and a client's retry at another replica hides nothing.
 */
import type { AttemptType } from '../../core/observe-traffic.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side } from '../finding.ts';
import { hostNamer, seconds } from '../words.ts';
import { OpenAttempts, type OpenAttempt } from './open-attempts.ts';
import type { Refusals } from './refusals.ts';
import { onSlowClocks, type Rule, type RuleContext } from './rule.ts';

/** To send a result that it already has, a replica needs neither its disk nor another host. */
const SEND_WITHIN_US = 500_000;

const requestNames: Readonly<Record<AttemptType, string>> = {
  hello: 'request to connect',
  write: 'write',
  read: 'read',
  transfer: 'request to transfer the leadership',
  members: 'request to list the members',
  change: 'request to change the members',
};

export function membersRespond({ context, group, checked, fail }: RuleContext, refusals: Refusals): Rule {
  const nameOf = hostNamer(context);
  /** By server; null until a request reaches it. */
  const attempts = new Array<OpenAttempts | null>(context.hosts).fill(null);

  const dueAt = (
    { arrivedAt, patienceUs, isParked, resultAt }: OpenAttempt,
    healthySince: number,
  ): number => {
    if (resultAt !== null) return Math.max(resultAt, healthySince) + SEND_WITHIN_US;
    if (isParked) return Infinity;
    return Math.max(arrivedAt, healthySince) + context.progressBoundUs + onSlowClocks(patienceUs, context);
  };

  const report = (
    node: number,
    { client, type, watched, arrivedAt, resultAt }: OpenAttempt,
    at: number,
  ): void => {
    const name = nameOf(node);
    const request = `${watched === null ? requestNames[type] : 'watch request'} of ${nameOf(client)}`;
    const waited = seconds(at - arrivedAt);
    fail(at, {
      rule: 'silent-member',
      message:
        resultAt === null
          ? `${name} is a healthy member, but has neither answered nor refused a ${request} that it received ${waited} ago`
          : `${name} has had the result for a ${request} for ${seconds(at - resultAt)}, but has not sent it`,
      about: { host: name },
      expected: side('a response', `${name} received a ${request}.`),
      observed: side('no response', `The response was still missing ${waited} later.`),
      evidence: [
        { at: arrivedAt, node, text: `received a ${request}` },
        { at, node, text: `still owed a response to the ${request}` },
      ],
    });
  };

  const lockChanged = (o: ObservationOf<'lockGranted' | 'lockFreed'>, e: Envelope): void =>
    attempts[e.node]?.changed(({ lock }) => lock === o.lock, e);

  return {
    on: {
      attemptArrived(o, e) {
        attempts[e.node] ??= new OpenAttempts();
        attempts[e.node]?.arrived(o, e);
      },
      attemptAnswered(o, e) {
        const open = attempts[e.node]?.answered(o);
        if (open === undefined) return;
        if (group.isHealed(e.node)) checked.count += 1;
        refusals.check(open, o, e);
      },
      entryAppended: (o, e) => attempts[e.node]?.appended(o, e),
      applied: (o, e) => attempts[e.node]?.applied(o, e),
      answeredLate: (o, e) => attempts[e.node]?.waitEnded(o, e),
      keyChanged: (o, e) =>
        attempts[e.node]?.changed(
          ({ key, prefix }) => (prefix === undefined ? key === o.key : o.key.startsWith(prefix)),
          e,
        ),
      lockGranted: lockChanged,
      lockFreed: lockChanged,
      logTruncated: (o, e) => attempts[e.node]?.truncated(o.from),
      snapshotRestored: (_o, e) => attempts[e.node]?.restored(),
      sessionEnded: (o, e) => attempts[e.node]?.sessionEnded(o.session),
      recovered: (_o, e) => (attempts[e.node] = null),
    },
    look(at) {
      for (const { node } of group.servers) {
        const late = attempts[node]?.all.find((open) => at > dueAt(open, group.healthySince(node)));
        if (late !== undefined && group.leader() !== undefined) report(node, late, at);
      }
    },
  };
}
