/**
 * Checks that a user's Raft is live, from its messages: after the healing, its followers catch up and its
 * elections end. A run goes on for as long as one of them is open, so a correct Raft adds little to it.
 */
import { checkedCount } from '../../checked-count.ts';
import type { Violation } from '../../finding.ts';
import type { Property, Watch, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { electionVerdict } from './election-verdict.ts';
import { followerVerdicts } from './follower-verdicts.ts';
import type { Group } from './group.ts';
import { Groups } from './groups.ts';
import { RETRY_MAX_US } from './transfer.ts';
import { notChecked, type Moment, type Verdict } from './verdict.ts';

/** Besides the time for back-offs and retries, a run waits for at most so many election timeouts. */
const TIMEOUTS_MAX = 300;
/** A plan is drawn before the election timeout is known. This has room for one of about a minute. */
const SETTLE_MS = 3_600_000;

type Decide = (group: Group, moment: Moment, context: WatchContext) => readonly Verdict[];

const ofFollowers: Decide = (group, moment, context) => followerVerdicts(group, moment, hostNamer(context));

const ofElections: Decide = (group, { nowUs }, context) => [
  electionVerdict(group, replicasOf(group, context), nowUs, hostNamer(context)),
];

const common = {
  family: 'run',
  assumes: [],
  needs: 'virtual-time',
  hears: ['raft-messages'],
  settleMs: SETTLE_MS,
} as const;

export const followersCatchUp: Property = {
  ...common,
  id: 'followers-catch-up',
  sentence:
    'After the faults, a follower that is behind and answers its leader makes progress, until it has the log and has been told the commit index.',
  watch: (context) => watchFor(context, 'followers-catch-up', 'followers', ofFollowers),
};

export const electionsEnd: Property = {
  ...common,
  id: 'elections-end',
  sentence: 'After the faults, a majority elects a leader that lasts.',
  watch: (context) => watchFor(context, 'elections-end', 'lasting leaders', ofElections),
};

function watchFor(context: WatchContext, id: string, things: string, decide: Decide): Watch {
  const checked = checkedCount(context, things);
  const groups = Groups.of(context);
  let restedUs = Infinity;
  /** Only a violation that the user ignores lets the run go on. */
  let hasFailed = false;
  const verdictsAt = (nowUs: number): readonly Verdict[] =>
    groups.checked.flatMap((group) => {
      if (group.isInDoubt) return notChecked('the messages may be those of several groups');
      const isTimeUp = nowUs > 2 * group.healedUs + RETRY_MAX_US + TIMEOUTS_MAX * (group.timeout.us ?? 0);
      const verdicts = decide(group, { nowUs, restedUs }, context);
      return isTimeUp ? verdicts.map(closed) : verdicts;
    });
  return {
    on: {},
    waits(nowUs, isLoadOver) {
      if (hasFailed) return false;
      if (isLoadOver === true) restedUs = Math.min(restedUs, nowUs);
      const verdicts = verdictsAt(nowUs);
      const stuck = verdicts.find((one) => one.is === 'stuck');
      if (stuck === undefined) return verdicts.some(({ is }) => is === 'open');
      hasFailed = true;
      context.fail(stuck.loop());
      return false;
    },
    end({ at }) {
      for (const verdict of hasFailed ? [] : verdictsAt(at).map(closed)) {
        if (verdict.is === 'fine') checked.count += 1;
        // reports/programs/counters/raft-lines.ts reads this.
        if (verdict.is === 'not checked') context.count('raft-livelocks', JSON.stringify([id, verdict.why]));
      }
    },
  };
}

function closed(verdict: Verdict): Verdict {
  return verdict.is === 'open' ? notChecked('the run ended before that was decided') : verdict;
}

/** A replica that has never started shows in no message over TCP, but it counts for the majority. */
function replicasOf({ members }: Group, { programs }: WatchContext): number {
  const services = programs?.services ?? [];
  const entries = services
    .filter(({ hosts }) => hosts.some((one) => members.has(one)))
    .map((one) => one.entry);
  const alike = services.filter(({ entry }) => entry !== undefined && entries.includes(entry));
  return new Set([...members.keys(), ...alike.flatMap(({ hosts }) => hosts)]).size;
}

/** A checker of clients may notice a stall first. Its finding then also names the loop behind the stall. */
export function namingLoops(property: Property): Property {
  return {
    ...property,
    watch(context) {
      const groups = Groups.of(context);
      const fail: WatchContext['fail'] = (violation, ...rest) => {
        const loop = currentLoop(groups, context);
        const isNamed = loop !== undefined && typeof violation !== 'string';
        context.fail(isNamed ? withLoop(violation, loop) : violation, ...rest);
      };
      return property.watch({ ...context, fail });
    },
  };
}

/** Without a leader, no follower can catch up, so a loop of elections comes first. */
function currentLoop(groups: Groups, context: WatchContext): Violation | undefined {
  const verdicts = [ofElections, ofFollowers].flatMap((decide) =>
    groups.checked.flatMap((group) => {
      const nowUs = group.passages.at(-1)?.sentUs;
      return nowUs === undefined || group.isInDoubt
        ? []
        : decide(group, { nowUs, restedUs: Infinity }, context);
    }),
  );
  return verdicts.flatMap((one) => ('loop' in one && one.loop) || [])[0]?.();
}

function withLoop(violation: Violation, loop: Violation): Violation {
  const { message, details = [], evidence = [] } = violation;
  return {
    ...violation,
    message: `${message} ${loop.message}`,
    details: [...(loop.details ?? []), ...details],
    evidence: [...evidence, ...(loop.evidence ?? [])],
  };
}
