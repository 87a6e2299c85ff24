/**
 * A refusal is a response, but a healthy member that hears its leader must be of use: it names that leader,
 * and it does not refuse all reads. Clients hide both mistakes, because they try the next replica.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side } from '../finding.ts';
import type { Handlers, ReplicaTimings } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import type { OpenAttempt } from './open-attempts.ts';
import type { RuleContext } from './rule.ts';

type Answer = ObservationOf<'attemptAnswered'>;

/** Reads that a member has refused, with none served between them. */
interface Streak {
  readonly firstAt: number;
  lastAt: number;
  count: number;
}

/** Fewer reads may each have met a short election. */
const STREAK_MIN = 5;

export class Refusals {
  readonly #rule: RuleContext;
  /** No follower gives up its leader so soon after a heartbeat, even if its clock runs twice as fast. */
  readonly #trustsUs: number;
  /** By server: the last heartbeat that was not of an outdated term. */
  readonly #heard = new Map<
    number,
    { readonly leader: number; readonly term: number; readonly at: number }
  >();
  readonly #streaks = new Map<number, Streak>();

  constructor(rule: RuleContext, { electionMinUs }: ReplicaTimings) {
    this.#rule = rule;
    this.#trustsUs = electionMinUs / 2;
  }

  readonly on: Handlers = {
    heartbeatArrived: ({ leader, term }, { node, at }) => {
      if (term >= this.#rule.group.server(node).term) this.#heard.set(node, { leader, term, at });
    },
    // A member of a sleeping group campaigns without a timeout if the host of its leader is gone.
    campaigned: (_o, e) => this.#heard.delete(e.node),
  };

  check({ type, arrivedAt }: OpenAttempt, answer: Answer, e: Envelope): void {
    if (type === 'read' && answer.how !== 'declined') this.#streaks.delete(e.node);
    if (answer.how !== 'declined' && answer.leader === null) return;
    const known = this.#leaderKnownTo(e);
    if (known === null) return;
    // A request that has waited may be refused for what happened meanwhile.
    if (arrivedAt === e.at && answer.leader !== null && answer.leader !== known)
      this.#reportHint(answer.leader, known, answer.client, e);
    else if (type === 'read') this.#refusedRead(answer.code, e);
  }

  /** The leader that a healthy member must know now; null if it need not know any. */
  #leaderKnownTo({ node, at }: Envelope): number | null {
    const { group } = this.#rule;
    const { leads, term } = group.server(node);
    const heard = leads > 0 ? { leader: node, term, at } : this.#heard.get(node);
    if (heard === undefined || heard.term !== term || heard.at < group.healthySince(node)) return null;
    return at - heard.at < this.#trustsUs ? heard.leader : null;
  }

  #reportHint(named: number, known: number, client: number, { node, at }: Envelope): void {
    const nameOf = hostNamer(this.#rule.context);
    const name = nameOf(node);
    const told = `told ${nameOf(client)} that ${named < 0 ? 'it knows no leader' : `${nameOf(named)} leads`}`;
    const truth =
      known === node ? 'is the leader' : `has just received a heartbeat from its leader ${nameOf(known)}`;
    this.#rule.fail(at, {
      rule: 'wrong-leader-named',
      message: `${name} ${told}, although ${name} ${truth}`,
      about: { host: name },
      expected: side(nameOf(known), `${name} ${truth}.`),
      observed: side(named < 0 ? 'no leader' : nameOf(named), `${name} ${told}.`),
      evidence: [{ at, node, text: told }],
    });
  }

  #refusedRead(code: string, { node, at }: Envelope): void {
    const { context, group, fail } = this.#rule;
    const boundUs = context.progressBoundUs;
    const streak = this.#streaks.get(node);
    // In a long pause between two reads, the member may have been able to serve.
    if (
      streak === undefined ||
      at - streak.lastAt > boundUs / 2 ||
      streak.firstAt < group.healthySince(node)
    ) {
      this.#streaks.set(node, { firstAt: at, lastAt: at, count: 1 });
      return;
    }
    streak.lastAt = at;
    streak.count += 1;
    if (streak.count < STREAK_MIN || at - streak.firstAt <= boundUs) return;
    const name = hostNamer(context)(node);
    const refused = `has refused every read for ${seconds(at - streak.firstAt)}`;
    fail(at, {
      rule: 'refuses-all-reads',
      message: `${name} is a healthy member and knows its leader, but ${refused}, the last one with ${code}`,
      about: { host: name },
      expected: side('it serves reads', `${name} is a healthy member and knows its leader.`),
      observed: side(code, `${name} ${refused}.`),
      evidence: [
        { at: streak.firstAt, node, text: 'refused a read' },
        { at, node, text: `still refused reads (${code})` },
      ],
    });
  }
}
