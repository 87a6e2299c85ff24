/**
 * A watch reports the changes of its subject as the log has them. It may end with an error, but it may not go
 * on after a gap (the guarantees of etcd's watch: ordered, unique, reliable).
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { ChangeBook, entryEvidence, formatChange, lookingAtListeners, type Entry } from './change-book.ts';
import { keptAfter } from './kept-changes.ts';

type Subject = { readonly key?: string; readonly prefix?: string; readonly lock?: string };

/** A client emits these. `id` is that of its operation `watch`, which ends when the watch does. */
type WatchStarted = { kind: string; id: number; after: number };
type WatchHeard = { kind: string; id: number; change: { readonly [field: string]: unknown } };
/** The watch asks to begin after an applied entry, at replicas that keep `history` changes. */
type WatchAimed = { kind: string; id: number; after: number; history: number };

interface Watched {
  readonly node: number;
  readonly subject: Subject;
  /** A watch of the present must begin here or later; 0: its caller chose the index. */
  readonly notBefore: number;
  /** When it was asked for, or last reported a change. A watch that works through a backlog is not silent. */
  sinceUs: number;
  /** The place in the book from which on nothing was reported; −1: the watch has not started. */
  next: number;
  aim?: WatchAimed;
}

function concerns({ key, prefix, lock }: Subject, { o }: Entry): boolean {
  if (o.kind !== 'keyChanged') return o.lock === lock;
  return o.key === key || (prefix !== undefined && o.key.startsWith(prefix));
}

function heardText({ type, key, lock, value, token, index }: WatchHeard['change']): string {
  const what =
    lock === undefined ? [key, ...(type === 'put' ? ['=', value] : [])] : [lock, 'with token', token];
  return [type, ...what, 'at', index].join(' ');
}

/** Checks that watches report each change once, in order. */
export const watchGapless: Property = {
  id: 'watch-gapless',
  sentence:
    'A watch reports each change of its key, prefix or lock exactly once and in order, or it ends with an error.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'reported changes');
    const book = ChangeBook.of(context);
    const nameOf = hostNamer(context);
    const watches = new Map<number, Watched>();
    /** No replica's history begins at a later snapshot than this. */
    let restored = 0;
    const dueOf = ({ subject, next }: Watched): number =>
      book.entries.findIndex((entry, at) => at >= next && concerns(subject, entry));

    function checkHeard(watch: Watched, o: WatchHeard, e: Envelope): void {
      checked.count += 1;
      const at = dueOf(watch);
      const due = book.entries[at];
      const [expected, heard] = [due === undefined ? 'nothing' : formatChange(due), heardText(o.change)];
      watch.next = at + 1;
      watch.sinceUs = e.at;
      if (heard === expected) return;
      watches.delete(o.id);
      const index = Number(o.change['index']);
      context.fail({
        rule: due !== undefined && index > due.o.index ? 'gap' : 'not-the-next-change',
        message: `A watch of ${nameOf(e.node)} reported "${heard}", but the next change of its subject was ${due === undefined ? 'none' : `"${expected}"`}.`,
        about: { entry: due?.o.index ?? index },
        expected: side(expected, 'This came next in the log.', due?.o.index),
        observed: side(heard, `${nameOf(e.node)} heard this next.`, index),
        evidence: [...(due === undefined ? [] : [entryEvidence(due)]), evidence(o, e, `heard: ${heard}`)],
      });
    }

    function checkRefusal(
      { after, history }: WatchAimed,
      error: unknown,
      o: ObservationOf<'completed'>,
      e: Envelope,
    ): void {
      if (error !== 'WATCH_BEHIND' && error !== 'WATCH_AHEAD') return;
      const oldest = Math.max(
        restored,
        keptAfter(book.entries, history, context.timings?.limits?.unitsPerPlace),
      );
      if (error === 'WATCH_BEHIND' && after < oldest) return;
      context.fail({
        rule: 'refused-within-history',
        message: `A watch of ${nameOf(e.node)} after entry ${after} was refused with ${error}, but that entry was applied, and the replicas had to keep all changes after entry ${oldest}.`,
        about: { entry: after },
        expected: side('not refused', `A replica keeps ${history} changes since its snapshot.`, oldest),
        observed: side(error, 'The watch ended with that.', after),
        evidence: [evidence(o, e, `was refused with ${error}`)],
      });
    }

    function checkSilence(id: number, watch: Watched, at: number): void {
      const { node, sinceUs } = watch;
      if (!book.isOverdue(node, sinceUs, at)) return;
      const client = nameOf(node);
      const silence = { at, node, text: 'had heard nothing more from its watch', operation: id };
      if (watch.next < 0) {
        watches.delete(id);
        return context.fail({
          rule: 'not-started',
          message: `A watch of ${client} had neither begun nor failed after ${seconds(at - sinceUs)}, although ${client} could reach a healthy majority.`,
          about: { operation: id },
          expected: side('it begins', `${client} could reach a healthy majority.`),
          observed: side('nothing', 'The watch stayed silent.'),
          evidence: [{ at: sinceUs, node, text: 'asked for a watch', operation: id }, silence],
        });
      }
      const due = book.entries[dueOf(watch)];
      if (due === undefined || !book.isOverdue(node, due.at, at)) return;
      watches.delete(id);
      const silent = `A watch of ${client} had not reported "${formatChange(due)}" after ${seconds(at - due.at)}`;
      context.fail({
        rule: 'stalled',
        message: `${silent}, although ${client} could reach a healthy majority.`,
        about: { entry: due.o.index },
        expected: side(formatChange(due), 'This came next in the log.', due.o.index),
        observed: side('nothing', 'The watch stayed silent.'),
        evidence: [entryEvidence(due), silence],
      });
    }

    const look = (at: number): void => watches.forEach((watch, id) => checkSilence(id, watch, at));

    return {
      end: ({ at }) => look(at),
      on: {
        ...lookingAtListeners(look),
        snapshotRestored({ index }) {
          restored = Math.max(restored, index);
        },
        watchAimed(o: WatchAimed) {
          const watch = watches.get(o.id);
          if (watch !== undefined) watch.aim = o;
        },
        invoked({ id, op }, { node, at }) {
          const { f, subject, after } = op as { f?: unknown; subject: Subject; after?: unknown };
          if (f !== 'watch') return;
          watches.set(id, {
            node,
            subject,
            notBefore: after === undefined ? book.applied : 0,
            sinceUs: at,
            next: -1,
          });
        },
        watchStarted(o: WatchStarted, e) {
          const watch = watches.get(o.id);
          if (watch === undefined) return;
          // A watch that begins too early reports changes that its caller has seen before.
          if (o.after >= watch.notBefore) return void (watch.next = book.firstAfter(o.after));
          watches.delete(o.id);
          context.fail({
            rule: 'stale-start',
            message: `A watch of ${nameOf(e.node)} began after entry ${o.after}, although entry ${watch.notBefore} was applied before it was asked for.`,
            about: { entry: watch.notBefore },
            expected: side(
              `${watch.notBefore} or later`,
              'A watch of the present is a read.',
              watch.notBefore,
            ),
            observed: side(String(o.after), 'The watch began there.', o.after),
            evidence: [evidence(o, e, `began to watch after entry ${o.after}`)],
          });
        },
        watchHeard(o: WatchHeard, e) {
          const watch = watches.get(o.id);
          if (watch !== undefined) checkHeard(watch, o, e);
        },
        completed(o, e) {
          const watch = watches.get(o.id);
          watches.delete(o.id);
          const error = (o.value as { readonly error?: unknown } | null)?.error;
          if (watch?.aim !== undefined) checkRefusal(watch.aim, error, o, e);
          if (watch !== undefined && o.outcome === 'ok' && error === undefined)
            checkSilence(o.id, watch, e.at);
        },
      },
    };
  },
};
