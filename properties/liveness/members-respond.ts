/**
 * Each healthy member answers or refuses each request that reaches it. This is observed at the replica, so a
 * lost message accuses nobody, and a client's retry at another replica hides nothing.
 */
import type { AttemptType } from '../../core/observe-traffic.ts';
import { onSlowClocks } from '../raft/timings.ts';
import { hostNamer } from '../words.ts';
import { leaderIn, timesFor, type Setting } from './health.ts';
import type { Rule } from './obligation.ts';
import { OpenAttempts } from './open-attempts.ts';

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

export function membersRespond(setting: Setting): Rule {
  const { context, health, boundUs } = setting;
  const attempts = OpenAttempts.of(context);
  const nameOf = hostNamer(context);
  return {
    *open() {
      for (const { node } of leaderIn(setting) === undefined ? [] : health.servers)
        for (const { client, type, watched, arrivedAt, patienceUs, isParked, resultAt } of attempts.at(
          node,
        )) {
          if (isParked && resultAt === null) continue;
          const request = `${watched === null ? requestNames[type] : 'watch request'} of ${nameOf(client)}`;
          const withinUs = resultAt === null ? boundUs + onSlowClocks(patienceUs, context) : SEND_WITHIN_US;
          yield {
            rule: 'silent-member',
            owed: resultAt === null ? `answered or refused a ${request}` : `sent its result for a ${request}`,
            since: { at: arrivedAt, node, text: `received a ${request}` },
            ...timesFor(setting, node, resultAt ?? arrivedAt, withinUs),
          };
        }
    },
  };
}
