/**
 * A change of the members is a compare-and-set: "give the group these members in place of those of entry N".
 * Its callers may ask again at any time, and copies may arrive late. So requests, answers and committed
 * configurations must fit together:
 *
 * - Each committed configuration goes back to a request that named the members before it, and whose caller
 *   was not told that it failed or was given up.
 * - A server that has voted and left is never a member again.
 * - "Done" means that the wished members were committed, at or after the entry that the request names.
 * - Each answer tells members that a leader has appended, and a refusal gives a reason that is true.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side } from '../../finding.ts';
import type { Evidence, Violation } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { CheckedCount, Property, Watch, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { isRuledOut, isSameRoles, leadsTowards, mayContinue, membersIn } from './change-history.ts';
import type { Configuration, Request, Roles, Step } from './change-history.ts';
import { LogBook } from '../log-book.ts';

/** Checks what the callers of changes of the members were answered. */
export const changeAnswers: Property = {
  id: 'change-answers',
  sentence:
    'The membership changes only as a client has asked, and the response says truthfully whether it did. A removed voter never becomes a member again.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch: (context) => new ChangeWatch(context),
};

interface Answer extends Roles {
  readonly since: number;
  readonly committed?: boolean;
  readonly error?: string;
}

interface Appended {
  readonly configuration: Configuration;
  readonly term: number;
  readonly at: number;
}

/** The leader had begun the change, and stopped it. */
const givenUp: ReadonlySet<unknown> = new Set(['LEARNER_BEHIND', 'NO_QUORUM']);

const flawCodes: ReadonlySet<unknown> = new Set(['NO_VOTERS', 'MEMBER_TWICE', 'TOO_MANY_MEMBERS']);

/** The errors that a list of members deserves, whatever the state of the group. */
function flawsOf({ voters, learners }: Roles): readonly unknown[] {
  const all = [...voters, ...learners];
  return [
    ...(voters.length === 0 ? ['NO_VOTERS'] : []),
    ...(new Set(all).size < all.length ? ['MEMBER_TWICE'] : []),
    ...(voters.length > 51 || learners.length > 51 ? ['TOO_MANY_MEMBERS'] : []),
  ];
}

class ChangeWatch implements Watch {
  readonly on: Watch['on'];
  readonly #context: WatchContext;
  readonly #book: LogBook;
  readonly #checked: CheckedCount;
  readonly #nameOf: (host: number) => string;
  readonly #requests = new Map<number, Request>();
  /** Open questions for the members, by their ids. */
  readonly #questions = new Set<number>();
  /** By `index term`: what leaders have appended, and when. The founders have `0 0`. */
  readonly #appended = new Map<string, Appended>();
  /** By server: the term of the last configuration that it appended as leader; 0: it did so as follower. */
  readonly #leadingIn: number[] = [];
  readonly #committed: Configuration[] = [];
  readonly #steps: Step[] = [];

  constructor(context: WatchContext) {
    this.#context = context;
    this.#book = LogBook.of(context);
    this.#checked = checkedCount(context, 'changes and responses');
    this.#nameOf = hostNamer(context);
    this.on = {
      invoked: (o, e) => this.#invoked(o, e),
      completed: (o, e) => this.#completed(o, e),
      entryAppended: ({ entry, leading, term }, { node }) => {
        if (entry === 'configuration') this.#leadingIn[node] = leading ? term : 0;
      },
      membersChanged: (o, e) => this.#changed(o, e),
      // The term tells which of the configurations at an index was committed.
      applied: (o, e) => void (o.entry === 'configuration' && this.#applied(o, e)),
    };
  }

  #invoked(o: ObservationOf<'invoked'>, e: Envelope): void {
    const { f, voters, learners, replaces } = (o.op ?? {}) as Request & { readonly f?: unknown };
    if (f === 'members') this.#questions.add(o.id);
    if (f !== 'changeMembers') return;
    const text = `asked for ${this.#format({ voters, learners })} in place of the members of entry ${replaces}`;
    const invoked = { ...evidence(o, e, text), operation: o.id };
    this.#requests.set(o.id, { id: o.id, voters, learners, replaces, invoked, denied: null });
  }

  #changed({ since, voters, outgoing, learners }: Configuration, { node, at }: Envelope): void {
    const configuration = { since, voters, outgoing, learners };
    const term = this.#leadingIn[node] ?? 0;
    this.#leadingIn[node] = 0;
    const areFounders = since === 0 && voters.length > 0 && this.#committed.length === 0;
    if (areFounders) this.#committed.push(configuration);
    if (areFounders || term > 0) this.#appended.set(`${since} ${term}`, { configuration, term, at });
  }

  #applied(o: ObservationOf<'applied'>, e: Envelope): void {
    const appended = this.#appended.get(`${o.index} ${o.term}`);
    if (appended === undefined) return;
    this.#commit(
      appended,
      evidence(o, e, `applied ${this.#format(appended.configuration)} (entry ${o.index})`),
    );
  }

  /** A leader answers when a change is committed. With a backlog, that is before anybody applies it. */
  #noteUnapplied(): void {
    const { committed } = this.#book;
    const known = this.#committed.at(-1)?.since ?? 0;
    for (const appended of this.#appended.values()) {
      const { since } = appended.configuration;
      if (since > known && since <= committed.last && committed.termAt(since) === appended.term)
        this.#commit(appended, committed.evidenceAt(since));
    }
  }

  #commit({ configuration: to, at }: Appended, committed: Evidence): void {
    const from = this.#committed.at(-1);
    if (from === undefined || to.since <= from.since) return;
    this.#checked.count += 1;
    const wishing = [...this.#requests.values()].filter(
      (request) => request.invoked.at <= at && leadsTowards(request, from, to),
    );
    const causes = wishing.filter((request) => mayContinue(request, from, this.#steps.at(-1)));
    const step = { from, to, committed, causes };
    this.#report(this.#returnIn(step) ?? this.#lackOfCause(step, wishing.at(-1)) ?? this.#denial(step));
    this.#committed.push(to);
    this.#steps.push(step);
  }

  #completed(o: ObservationOf<'completed'>, e: Envelope): void {
    const request = this.#requests.get(o.id);
    if (request === undefined && !this.#questions.delete(o.id)) return;
    this.#noteUnapplied();
    this.#checked.count += 1;
    const answer = o.value as Answer;
    const heard = (text: string): Evidence => ({ ...evidence(o, e, `heard ${text}`), operation: o.id });
    // A request that cannot be sent is refused without members.
    if (o.outcome === 'ok' && 'since' in answer) {
      const response = `${answer.error ?? 'ok'}, with ${this.#format(answer)} (entry ${answer.since})`;
      const untrue = (request && this.#untruth(request, answer)) ?? this.#invention(answer);
      if (untrue !== null) return this.#report(wrongAnswer(o.id, untrue, response, heard(response), request));
    }
    if (request === undefined) return;
    if (o.outcome === 'fail') request.denied = { how: 'failed', heard: heard('that the change failed') };
    else if (o.outcome === 'ok' && givenUp.has(answer.error))
      request.denied = { how: 'given-up', heard: heard(`that the change was given up (${answer.error!})`) };
    const denied = this.#steps.find((step) => step.causes.includes(request) && this.#denial(step) !== null);
    if (denied !== undefined) this.#report(this.#denial(denied));
  }

  #returnIn({ from, to, committed }: Step): Violation | null {
    const hasVoted = (server: number): boolean =>
      this.#committed.some(({ voters }) => voters.includes(server));
    const back = membersIn(to).find((server) => !membersIn(from).includes(server) && hasVoted(server));
    if (back === undefined) return null;
    const name = this.#nameOf(back);
    const removal = this.#steps.findLast((step) => membersIn(step.from).includes(back))!;
    return {
      rule: 'removed-returns',
      message: `${name} was removed by entry ${removal.to.since}, and entry ${to.since} makes it a member again.`,
      about: { entry: to.since },
      expected: side(
        `members without ${name}`,
        'A removed server may have ended for good.',
        removal.to.since,
      ),
      observed: side(this.#format(to), 'The group committed these members.', to.since),
      evidence: [removal.committed, committed],
    };
  }

  /** @param wishing the last request that wished this, whatever members it named */
  #lackOfCause({ from, to, committed, causes }: Step, wishing: Request | undefined): Violation | null {
    if (causes.length > 0) return null;
    const change = `Entry ${to.since} changed the members from ${this.#format(from)} to ${this.#format(to)}`;
    const why =
      wishing === undefined
        ? 'Nobody had asked for that.'
        : `Operation ${wishing.id} had asked for that, but in place of the members of entry ${wishing.replaces}.`;
    return {
      rule: wishing === undefined ? 'not-asked' : 'old-request',
      message: `${change}. ${why}`,
      about: { entry: to.since, ...(wishing && { operation: wishing.id }) },
      expected: side(this.#format(from), `No request named entry ${from.since} for this change.`, from.since),
      observed: side(this.#format(to), 'The group committed these members.', to.since),
      evidence: [this.#steps.at(-1)?.committed, wishing?.invoked, committed]
        .filter((one) => one !== undefined)
        .sort(byTime),
    };
  }

  #denial(step: Step): Violation | null {
    const { from, to, committed, causes } = step;
    const request = causes.at(-1);
    if (request === undefined || !causes.every((cause) => isRuledOut(cause, step))) return null;
    const { how, heard } = request.denied!;
    const said = how === 'failed' ? 'failed' : 'was given up';
    return {
      rule: 'denied-but-done',
      message: `The caller of operation ${request.id} heard that it ${said}, but it changed the members to ${this.#format(to)} (entry ${to.since}).`,
      about: { entry: to.since, operation: request.id },
      expected: side(this.#format(from), `The only change that was asked for ${said}.`, from.since),
      observed: side(this.#format(to), 'The group committed these members.', to.since),
      evidence: [request.invoked, heard, committed].sort(byTime),
    };
  }

  /** Why an answer to a change is wrong, or `null`. */
  #untruth(request: Request, answer: Answer): Untruth | null {
    const { error, since } = answer;
    const wished = this.#format(request);
    const flaws = flawsOf(request);
    if (flaws.length > 0 && !flaws.includes(error) && error !== 'MEMBERS_FIXED')
      return ['invalid-list', `its list is invalid (${flaws.join(', ')})`];
    if (flaws.length === 0 && flawCodes.has(error)) return ['false-refusal', `${wished} is a valid list`];
    if (error === undefined) {
      const isDone =
        isSameRoles(answer, request) &&
        this.#committed.some((one) => isNamedIn(one, answer) && one.outgoing.length === 0);
      if (!isDone) return ['not-done', `the response names no committed entry with ${wished} alone`];
      // The caller may have heard of members that were undone later.
      const known = this.#steps.find(({ to }) => to.since === request.replaces);
      if (known !== undefined && known.committed.at < request.invoked.at && since < request.replaces)
        return ['outdated', `entry ${request.replaces} had replaced these members before it asked`];
    }
    if (error === 'MEMBERS_CHANGED' && since === request.replaces)
      return ['false-refusal', 'the request names these very members'];
    const hasLeft = (server: number): boolean =>
      !membersIn(answer).includes(server) && this.#all().some(({ voters }) => voters.includes(server));
    if (error === 'MEMBER_WAS_REMOVED' && !membersIn(request).some(hasLeft))
      return ['false-refusal', `none of ${wished} was removed`];
    return null;
  }

  /** Why the members in an answer are wrong, or `null`. */
  #invention(answer: Answer): Untruth | null {
    // A group whose members are fixed reports none.
    if (this.#committed.length === 0) return null;
    const [known, what] =
      answer.committed === true ? [this.#committed, 'committed'] : [this.#all(), 'appended'];
    return known.some((one) => isNamedIn(one, answer))
      ? null
      : ['unknown-members', `no such entry was ${what}`];
  }

  #all(): readonly Configuration[] {
    return [...this.#appended.values()].map(({ configuration }) => configuration);
  }

  #format({ voters, learners }: Roles): string {
    const all = (hosts: readonly number[]): string => hosts.map(this.#nameOf).join(', ');
    return `voters ${all(voters)}${learners.length === 0 ? '' : ` and learners ${all(learners)}`}`;
  }

  #report(violation: Violation | null): void {
    if (violation !== null) this.#context.fail(violation);
  }
}

type Untruth = readonly [rule: string, why: string];

function wrongAnswer(
  id: number,
  [rule, why]: Untruth,
  response: string,
  told: Evidence,
  request?: Request,
): Violation {
  return {
    rule,
    message: `The caller of operation ${id} ${told.text}, but ${why}.`,
    about: { operation: id },
    expected: side('another response', `${why[0]!.toUpperCase()}${why.slice(1)}.`),
    observed: side(response, `The caller of operation ${id} heard this.`),
    evidence: request === undefined ? [told] : [request.invoked, told],
  };
}

function isNamedIn(configuration: Configuration, answer: Answer): boolean {
  return configuration.since === answer.since && isSameRoles(configuration, answer);
}

function byTime(a: Evidence, b: Evidence): number {
  return a.at - b.at;
}
