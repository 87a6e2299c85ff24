/**
 * Clients learn who leads an election from `leader` and `observe`. The properties of locks check that one
 * leads at a time; this one checks what the others are told.
 */
import type { Envelope, Observation } from '../../../core/observe.ts';
import { evidence, side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { ChangeBook, entryEvidence, type LockEntry } from './change-book.ts';

/** A client emits these. `id` is that of its operation `observe`. Token 0: nobody leads. */
type LeaderHeard = { kind: string; id: number; name: string; token: number };
type ObserverRead = { kind: string; id: number };

interface LeaderQuery {
  readonly f: 'inspect' | 'observe';
  readonly lock: string;
  readonly sinceUs: number;
  /** The client has heard of the election up to this log index, or must not hear of an earlier state. */
  index: number;
  /** The client reads the leader instead of following: at first, and after its watch has fallen behind. */
  maySkip: boolean;
  /** The client has heard of a leader, or that there is none. */
  hasHeard: boolean;
}

/** The states of an election. A grant in the entry that frees the lock leaves no moment without a leader. */
function statesOf(book: ChangeBook, lock: string): readonly LockEntry[] {
  const changes = book.entries.filter(
    (one): one is LockEntry => one.o.kind !== 'keyChanged' && one.o.lock === lock,
  );
  return changes.filter(({ o }, at) => changes[at + 1]?.o.index !== o.index);
}

const leaderText = (name: string, token: number): string =>
  token === 0 ? 'nobody' : `${name} (token ${token})`;

function textOf(state: LockEntry | undefined): string {
  if (state?.o.kind !== 'lockGranted') return 'nobody';
  return leaderText(nameIn(state.o.holder), state.o.token);
}

/** A holder is the client's name for its task, a space, and the candidate's name. */
const nameIn = (holder: string): string => holder.slice(holder.indexOf(' ') + 1);

/** Checks the answers to `leader`, and what observers hear. */
export const leaderKnown: Property = {
  id: 'leader-known',
  sentence:
    'In an election among clients, a client that asks who leads is told the current leader, and an observer learns of each new leader.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'responses');
    const book = ChangeBook.of(context);
    const nameOf = hostNamer(context);
    const open = new Map<number, LeaderQuery>();

    function fail(
      rule: string,
      asked: LeaderQuery,
      due: LockEntry | undefined,
      told: string,
      o: Observation,
      e: Envelope,
    ): void {
      const since = due === undefined ? '' : ` since entry ${due.o.index}`;
      context.fail({
        rule,
        message: `${nameOf(e.node)} ${told} of election ${asked.lock}, but had to hear of ${textOf(due)}, who led${since}.`,
        about: { lock: asked.lock, ...(due !== undefined && { entry: due.o.index }) },
        expected: side(textOf(due), `The log says so${since}.`, due?.o.index),
        observed: side(told, `${nameOf(e.node)} ${told}.`),
        evidence: [...(due === undefined ? [] : [entryEvidence(due)]), evidence(o, e, told)],
      });
    }

    /** Moves on to the earliest state that fits what the client has heard. */
    function checkHeard(
      asked: LeaderQuery,
      heard: string,
      o: Observation & { id: number },
      e: Envelope,
    ): void {
      checked.count += 1;
      const states = statesOf(book, asked.lock);
      const later = states.filter((state) => state.o.index > asked.index);
      const present = asked.hasHeard ? [] : [states[states.length - later.length - 1]];
      const allowed = [...present, ...(asked.maySkip ? later : later.slice(0, 1))];
      const at = allowed.findIndex((state) => textOf(state) === heard);
      if (at < 0) {
        open.delete(o.id);
        const rule = later.some((state) => textOf(state) === heard) ? 'leader-missed' : 'wrong-leader';
        return fail(rule, asked, allowed[0], `took ${heard} for the leader`, o, e);
      }
      asked.index = Math.max(asked.index, allowed[at]?.o.index ?? 0);
      asked.hasHeard = true;
      // "Nobody" fits several states, so the next leader may be a later one.
      asked.maySkip &&= heard === 'nobody';
    }

    return {
      on: {
        invoked({ id, op }, { at }) {
          const { f, lock } = op as Pick<LeaderQuery, 'f' | 'lock'>;
          if (f !== 'inspect' && f !== 'observe') return;
          open.set(id, { f, lock, sinceUs: at, index: book.applied, maySkip: true, hasHeard: false });
        },
        observerRead({ id }: ObserverRead) {
          const asked = open.get(id);
          if (asked !== undefined) asked.maySkip = true;
        },
        leaderHeard(o: LeaderHeard, e) {
          const asked = open.get(o.id);
          if (asked !== undefined) checkHeard(asked, leaderText(o.name, o.token), o, e);
        },
        completed(o, e) {
          const asked = open.get(o.id);
          open.delete(o.id);
          if (asked === undefined || o.outcome !== 'ok') return;
          if (asked.f === 'inspect') {
            const { holder, token } = o.value as { holder: string | null; token: number };
            return checkHeard(asked, leaderText(nameIn(holder ?? ''), token), o, e);
          }
          const due = statesOf(book, asked.lock).find(
            (state) => state.o.index > asked.index && state.o.kind === 'lockGranted',
          );
          if (due === undefined || asked.maySkip || !book.isOverdue(due, asked.sinceUs, e.at)) return;
          fail('stalled', asked, due, 'heard nothing more', o, e);
        },
      },
    };
  },
};
