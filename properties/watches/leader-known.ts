/**
 * Clients learn who leads an election from `leader` and `observe`. The properties of locks check that one
 * leads at a time; this one checks what the others are told.
 */
import type { Envelope, Observation } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { ChangeBook, entryEvidence, lookingAtListeners, type LockEntry } from './change-book.ts';

/** A client emits these. `id` is that of its operation `observe`. Token 0: nobody leads. */
type LeaderHeard = { kind: string; id: number; name: string; token: number };
type ObserverRead = { kind: string; id: number };

interface LeaderQuery {
  readonly f: 'inspect' | 'observe';
  readonly node: number;
  readonly lock: string;
  readonly sinceUs: number;
  /** The client has heard of the election up to this log index, or must not hear of an earlier state. */
  index: number;
  /** The client reads the leader instead of following: at first, and after its watch has fallen behind. */
  maySkip: boolean;
  /** The leader of which the client has heard last, which may be nobody. Null: it has heard nothing. */
  heard: string | null;
  /** When it last heard anything, or began to read the leader. */
  activeAt: number;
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

    function fail(rule: string, asked: LeaderQuery, due: LockEntry | undefined, proof: Evidence): void {
      const { node, text: told } = proof;
      const since = due === undefined ? '' : ` since entry ${due.o.index}`;
      context.fail({
        rule,
        message: `${nameOf(node)} ${told} of election ${asked.lock}, but had to hear of ${textOf(due)}, who led${since}.`,
        about: { lock: asked.lock, ...(due !== undefined && { entry: due.o.index }) },
        expected: side(textOf(due), `The log says so${since}.`, due?.o.index),
        observed: side(told, `${nameOf(node)} ${told}.`),
        evidence: [...(due === undefined ? [] : [entryEvidence(due)]), proof],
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
      const present = asked.heard !== null ? [] : [states[states.length - later.length - 1]];
      const allowed = [...present, ...(asked.maySkip ? later : later.slice(0, 1))];
      const at = allowed.findIndex((state) => textOf(state) === heard);
      if (at < 0) {
        open.delete(o.id);
        const rule = later.some((state) => textOf(state) === heard) ? 'leader-missed' : 'wrong-leader';
        return fail(rule, asked, allowed[0], evidence(o, e, `took ${heard} for the leader`));
      }
      asked.index = Math.max(asked.index, allowed[at]?.o.index ?? 0);
      asked.heard = heard;
      asked.activeAt = e.at;
      // "Nobody" fits several states, so the next leader may be a later one.
      asked.maySkip &&= heard === 'nobody';
    }

    /** The state that an observer should have heard of by now, but has not. Null: it is up to date. */
    function missedBy(asked: LeaderQuery, at: number): LockEntry | undefined | null {
      const isOverdue = (state: LockEntry | undefined): boolean =>
        book.isOverdue(asked.node, Math.max(asked.sinceUs, state?.at ?? 0), at);
      if (!isOverdue(undefined)) return null;
      const states = statesOf(book, asked.lock);
      const present = states.at(-1);
      if (asked.heard === null || (asked.heard !== textOf(present) && isOverdue(present))) return present;
      // While leaders change, no state lasts. One who reads the leader skips only those before the read.
      const next = states.find(
        ({ o, at: since }) =>
          o.kind === 'lockGranted' && o.index > asked.index && (!asked.maySkip || since > asked.activeAt),
      );
      return next !== undefined && isOverdue(next) ? next : null;
    }

    function checkSilence(id: number, asked: LeaderQuery, at: number): void {
      const missed = asked.f === 'observe' ? missedBy(asked, at) : null;
      if (missed === null) return;
      open.delete(id);
      fail('stalled', asked, missed, { at, node: asked.node, text: 'heard nothing more', operation: id });
    }

    const look = (at: number): void => open.forEach((asked, id) => checkSilence(id, asked, at));

    return {
      end: ({ at }) => look(at),
      on: {
        ...lookingAtListeners(look),
        invoked({ id, op }, { node, at }) {
          const { f, lock } = op as Pick<LeaderQuery, 'f' | 'lock'>;
          if (f !== 'inspect' && f !== 'observe') return;
          open.set(id, {
            f,
            node,
            lock,
            sinceUs: at,
            index: book.applied,
            maySkip: true,
            heard: null,
            activeAt: at,
          });
        },
        observerRead({ id }: ObserverRead, { at }) {
          const asked = open.get(id);
          if (asked === undefined) return;
          asked.maySkip = true;
          asked.activeAt = at;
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
          checkSilence(o.id, asked, e.at);
        },
      },
    };
  },
};
