/**
 * Coverage goals about limits of the machine: a client was refused because one was reached, or filled its
 * session's window.
 */
import { coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

const refused = (name: string, sentence: string, code: string): CoverageGoal =>
  seen(name, sentence, 'completed', (o) => (o.value as { readonly error?: unknown } | null)?.error === code);

/** Places in a session's window for requests that free nothing. */
const windowPlaces = 112;

export const limitGoals: readonly CoverageGoal[] = [
  refused(
    'keys-full',
    'A request was refused because the maximum number of keys was reached.',
    'TOO_MANY_KEYS',
  ),
  refused(
    'locks-full',
    'A request was refused because the maximum number of locks was held.',
    'TOO_MANY_LOCKS',
  ),
  refused('queue-full', 'A request was refused because the queue of a lock was full.', 'QUEUE_FULL'),
  refused(
    'reentries-full',
    'A holder was refused because it had re-entered its lock the maximum number of times.',
    'REENTRY_LIMIT',
  ),
  refused(
    'barriers-full',
    'A request was refused because the maximum number of barriers was reached.',
    'TOO_MANY_BARRIERS',
  ),
  refused(
    'participants-full',
    'A request was refused because a barrier had the maximum number of participants.',
    'TOO_MANY_PARTICIPANTS',
  ),
  refused(
    'siblings-full',
    'A write was refused because its key had the maximum number of concurrent values.',
    'SIBLINGS_FULL',
  ),
  refused(
    'actors-full',
    'A write was refused because its key had the maximum number of different writers.',
    'KEY_ACTORS_FULL',
  ),
  coverageGoal('window-full', 'A client had as many waiting requests as one session allows.', (hit) => {
    const waiting = new Map<number, Set<number>>();
    return {
      queued(o, e) {
        const ofClient = waiting.get(e.node) ?? new Set();
        waiting.set(e.node, ofClient.add(o.id));
        if (ofClient.size === windowPlaces) hit();
      },
      completed: (o, e) => void waiting.get(e.node)?.delete(o.id),
    };
  }),
];
