/** The violations and warnings of `lock-exclusion` for programs with notes. */
import { actorName } from '../../../core/text/protocol-words.ts';
import { side, type Violation } from '../../finding.ts';
import { listed } from '../../listed.ts';
import type { WatchContext } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { noteEvidence, report, warn, withHint, type Doubt } from '../../from-notes/notes.ts';
import type { Excess, Rival } from './permits.ts';
import type { Grant } from './renewals.ts';

type NameOf = (host: number) => string;

const namedTasks =
  'lock.acquired(name, { holder }), with a name for each task, and one release for each grant';

export const doubts = {
  time: {
    reason: 'a lease may have run out, or a note may be late or lost',
    line: 'lock.acquired(name, { ttlMs, askedAt }) with the time of the last request, and lock.releasing(name)',
  },
  askedEarly: {
    reason: 'one of these leases was over by then if it counts from askedAt, which was long before its note',
    line: 'lock.acquired(name, { ttlMs, askedAt }) with the time of the last request, not of the first',
    advice: { toSilence: 'give the lock up without a note if its response comes too late to use the lease' },
  },
  unnamed: {
    reason: 'one holder may have renewed it, and then noted two releases',
    line: namedTasks,
    advice: { toSilence: 'if one holder has entered the lock twice, add reentrant: true to its notes' },
  },
  unnamedPermits: {
    reason: 'the lock admits several holders, and those of one process cannot be counted without names',
    line: namedTasks,
  },
  nested: {
    reason:
      'the first holder noted one release before that grant, and one after it. If its calls were nested, the inner release freed the lock',
    line: 'lock.acquired(name, { reentrant: true }), and one release for each such note',
  },
  unbalanced: {
    reason: 'the first holder noted fewer releases than entries, so one of those may have been a renewal',
    line: 'lock.acquired(name, { reentrant: true }) for each entry, and without that option for a renewal',
  },
} satisfies { readonly [name: string]: Doubt };

export function holderOf(grant: Grant, nameOf: NameOf): string {
  return actorName(grant.holder, nameOf(grant.node), grant.subprocess);
}

export function reportExcess(context: WatchContext, excess: Excess): void {
  const { grant, rivals } = excess;
  const late = rivals.find(({ outlived }) => outlived !== undefined);
  if (late !== undefined) return warnOfOutlivedLease(context, grant, late);
  const doubt = rivals.find((one) => one.doubt !== null)?.doubt ?? null;
  const found = tooManyHolders(excess, hostNamer(context));
  if (doubt !== null) return report(context, found, doubt);
  const grants = rivals.map((one) => one.grant);
  const lacksLease = grants.some(({ ttlUs }) => ttlUs === null);
  const hinted = withHint(
    found,
    lacksLease && 'If this lock can expire, add ttlMs and askedAt to its notes.',
  );
  const statesKind = [grant, ...grants].some((one) => one.permits !== undefined || one.shared === true);
  const kindHint =
    'A noted lock is exclusive, unless its notes have permits (a semaphore) or shared (a reader).';
  report(context, withHint(hinted, !statesKind && kindHint), null);
}

function tooManyHolders({ grant, rivals }: Excess, nameOf: NameOf): Violation {
  const { lock } = grant;
  const who = (one: Grant): string => `${one.shared === true ? 'the reader ' : ''}${holderOf(one, nameOf)}`;
  const holders = listed(rivals.map((one) => who(one.grant)));
  const held = rivals.length === 1 ? 'it' : `all its ${rivals.length} permits`;
  const acquired = rivals.map(({ grant: one }) => {
    const lease = one.ttlUs === null || one.ttlUs === Infinity ? '' : `, for ${seconds(one.ttlUs)}`;
    return `${holderOf(one, nameOf)} had acquired ${lock} at ${seconds(one.at)}${lease}.`;
  });
  return {
    rule: rivals.length === 1 ? 'two-holders' : 'more-holders-than-permits',
    message: `Lock ${lock} was granted to ${who(grant)}, while ${holders} held ${held}.`,
    about: { lock },
    expected: side('no grant', acquired.join(' ')),
    observed: side(
      `granted to ${who(grant)}`,
      `${holderOf(grant, nameOf)} acquired it at ${seconds(grant.at)}.`,
    ),
    evidence: [...rivals.map((one) => noteEvidence(one.grant)), noteEvidence(grant)],
    details: rivals.flatMap(({ grant: one, release }) =>
      release === undefined ? [] : [`${holderOf(one, nameOf)} kept it until ${seconds(release.at)}.`],
    ),
  };
}

/** It is no violation, because the lock has kept its promise, and fencing tokens may make the work safe. */
function warnOfOutlivedLease(context: WatchContext, second: Grant, late: Rival): void {
  const { grant: first, release = second, outlived } = late;
  const { lock, ttlUs } = first;
  const one = holderOf(first, hostNamer(context));
  const other = holderOf(second, hostNamer(context));
  const hadFault = outlived?.hadFault === true;
  const message =
    `${one} outlived its lease of lock ${lock}, and ${other} got the lock meanwhile. ` +
    `The lease of ${seconds(ttlUs ?? 0)} was noted at ${seconds(first.at)}, the next grant at ${seconds(second.at)}, ` +
    `and the release only at ${seconds(release.at)}. ` +
    (hadFault ? 'A fault may have delayed the holder.' : 'No fault delayed the holder.');
  warn(
    context,
    {
      rule: 'outlived-lease',
      message,
      about: { lock },
      evidence: [first, second, release].map(noteEvidence),
    },
    {
      // Any lease can get this warning in a pause, which must not hide that of a lease that is too short.
      subject: hadFault ? 'with a fault' : 'without a fault',
      toRule: 'lock.written(name, { token }) for each write, so that no-stale-write checks the late ones',
      toSilence: 'renew the lease and note that with lock.acquired(), or stop the work before the lease ends',
    },
  );
}
