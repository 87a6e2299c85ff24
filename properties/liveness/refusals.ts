/**
 * A refusal is a response, but a healthy member that hears its leader must be of use: it names that leader,
 * and it does not refuse all reads. Clients hide both mistakes, because they try the next replica.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side } from '../finding.ts';
import type { Handlers } from '../property.ts';
import { timingsOf } from '../raft/timings.ts';
import { hostNamer, seconds } from '../words.ts';
import { timesFor, type Setting } from './health.ts';
import { unmet, type Fail } from './obligation.ts';
import { OpenAttempts } from './open-attempts.ts';

/** Fewer reads may each have met a short election. */
const STREAK_MIN = 5;

type Answer = ObservationOf<'attemptAnswered'>;

export function refusalsHelp(setting: Setting, fail: Fail): Handlers {
  const { context, health, checked, boundUs } = setting;
  const nameOf = hostNamer(context);
  const attempts = OpenAttempts.of(context);
  /** No follower gives up its leader so soon after a heartbeat, even if its clock runs twice as fast. */
  const trustsUs = timingsOf(context).electionMinUs / 2;
  /** By server: the last heartbeat that was not of an outdated term. */
  const heard = new Map<number, { readonly leader: number; readonly term: number; readonly at: number }>();
  /** By server: when it has refused reads, with none served between them. */
  const streaks = new Map<number, number[]>();

  /** The leader that a healthy member must know now; null if it need not know any. */
  const leaderKnownTo = ({ node, at }: Envelope): number | null => {
    const { leads, term } = health.server(node);
    const last = leads > 0 ? { leader: node, term, at } : heard.get(node);
    if (last?.term !== term || last.at < timesFor(setting, node, 0).fromUs) return null;
    return at - last.at < trustsUs ? last.leader : null;
  };

  const namedWrongly = (named: number, known: number, { client }: Answer, { node, at }: Envelope): void => {
    const name = nameOf(node);
    const told = `told ${nameOf(client)} that ${named < 0 ? 'it knows no leader' : `${nameOf(named)} leads`}`;
    const truth =
      known === node ? 'is the leader' : `has just received a heartbeat from its leader ${nameOf(known)}`;
    fail({
      rule: 'wrong-leader-named',
      message: `${name} ${told}, although ${name} ${truth}.`,
      about: { host: name },
      expected: side(nameOf(known), `${name} ${truth}.`),
      observed: side(named < 0 ? 'no leader' : nameOf(named), `${name} ${told}.`),
      evidence: [{ at, node, text: told }],
    });
  };

  const refusedRead = ({ code }: Answer, { node, at }: Envelope): void => {
    const earlier = streaks.get(node) ?? [];
    // In a long pause between two reads, the member may have been able to serve.
    const goesOn = at - (earlier.at(-1) ?? -Infinity) <= boundUs / 2;
    const streak = goesOn && (earlier[0] ?? 0) >= timesFor(setting, node, 0).fromUs ? earlier : [];
    streak.push(at);
    streaks.set(node, streak);
    const [firstAt = at] = streak;
    if (streak.length < STREAK_MIN || at - firstAt <= boundUs) return;
    const since = { at: firstAt, node, text: 'refused a read' };
    const note = `It knows its leader, but has refused each of them, the last one with ${code}.`;
    const owed = { rule: 'refuses-all-reads', debtor: node, owed: 'served any read', since, note };
    fail(unmet(context, owed, at, seconds(at - firstAt)));
  };

  return {
    heartbeatArrived({ leader, term }, { node, at }) {
      if (term >= health.server(node).term) heard.set(node, { leader, term, at });
    },
    // A member of a sleeping group campaigns without a timeout if the host of its leader is gone.
    campaigned: (_o, { node }) => heard.delete(node),
    attemptAnswered(answer, e) {
      if (attempts.answered === undefined || !health.isHealed(e.node)) return;
      const { type, arrivedAt } = attempts.answered;
      checked.count += 1;
      if (type === 'read' && answer.how !== 'declined') streaks.delete(e.node);
      const known = answer.how !== 'declined' && answer.leader === null ? null : leaderKnownTo(e);
      if (known === null) return;
      // A request that has waited may be refused for what happened meanwhile.
      if (arrivedAt === e.at && answer.leader !== null && answer.leader !== known)
        namedWrongly(answer.leader, known, answer, e);
      else if (type === 'read') refusedRead(answer, e);
    },
  };
}
