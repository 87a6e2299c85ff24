/**
 * Sessions of clients that are gone, waits for locks, and generations of barriers end at their deadlines. If
 * one never comes, locks stay held and requests are never answered. `late-deadlines.ts` says when a deadline
 * is late. Leases have a property of their own, `lease-not-late`.
 */
import { evidence, side } from '../finding.ts';
import type { About, Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { appendEvidence, LateDeadlines } from './late-deadlines.ts';
import type { DeadlineKind, LateDeadline } from './late-deadlines.ts';
import { SessionClients } from './session-clients.ts';

/** How to tell that a deadline is late. */
interface Wording {
  readonly about: About;
  /** The state that lasted too long, as a clause: `session 7 of c1 was still open`. */
  readonly still: string;
  /** The name of the time that was over. */
  readonly time: string;
  /** The thing that the leader had to end. */
  readonly ends: string;
  /** The action of the entry that set the deadline. */
  readonly began: string;
}

type Format<K extends DeadlineKind> = (
  start: LateDeadline<K>['start']['o'],
  clients: SessionClients,
) => Wording;

const session: Format<'session'> = ({ kind, session, index }, clients) => ({
  about: { session },
  still: `${clients.sessionOf(session)} was still open`,
  time: 'time to live',
  ends: 'session',
  began: `${kind === 'sessionOpened' ? 'opened' : 'renewed'} ${clients.sessionOf(session)} at index ${index}`,
});

const wait: Format<'wait'> = ({ session, number, lock, index }, clients) => ({
  about: { lock, session, request: number },
  still: `${clients.requestOf({ session, number })} still waited for lock ${lock}`,
  time: 'wait',
  ends: 'wait',
  began: `put ${clients.requestOf({ session, number })} in line for lock ${lock} at index ${index}`,
});

const barrier: Format<'barrier'> = ({ barrier, generation, index }) => ({
  about: { barrier, generation },
  still: `generation ${generation} of barrier ${barrier} still ran`,
  time: 'timeout',
  ends: 'generation',
  began: `counted the first arrival for generation ${generation} of barrier ${barrier} at index ${index}`,
});

/** Checks that a leader ends sessions, waits and generations of barriers in time. */
export const deadlineNotLate: Property = {
  id: 'deadline-not-late',
  sentence:
    'When the deadline of a client session, of a wait for a lock or of a barrier has passed, the leader proposes the timeout by its next heartbeat.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'deadlines');
    const nameOf = hostNamer(context);
    const clients = SessionClients.of(context);
    const deadlines = LateDeadlines.of(context);
    const report = <K extends DeadlineKind>(kind: K, print: Format<K>): void =>
      deadlines.report(kind, checked, (late: LateDeadline<K>) => {
        const { start, lengthUs, entry, leader, at } = late;
        const { about, still, time, ends, began } = print(start.o, clients);
        const length = seconds(lengthUs);
        const tooLate = seconds(at - start.at - lengthUs);
        const set: Evidence = evidence(start.o, start, began);
        context.fail({
          rule: `${kind}-not-ended`,
          message: `${nameOf(leader)} appended entry ${entry} while ${still}, ${tooLate} after its ${time} of ${length} was over. As leader it had to propose the end of that ${ends} first.`,
          about: { ...about, entry },
          expected: side(
            `${ends} ended`,
            `Entry ${start.o.index} started its ${time} of ${length}, which was over.`,
            start.o.index,
          ),
          observed: side(`${ends} not ended`, `No entry up to ${entry} ended it.`, entry),
          evidence: [set, appendEvidence(late, still)],
        });
      });
    report('session', session);
    report('wait', wait);
    report('barrier', barrier);
    return { on: {} };
  },
};
