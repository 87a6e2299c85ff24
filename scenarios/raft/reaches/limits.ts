/**
 * Reaches about limits of the machine: a client was refused because one was reached, or filled its session's
 * window.
 */
import { reach, seen, type Reach } from '../../engine/author/reach.ts';

const refused = (name: string, sentence: string, code: string): Reach =>
  seen(name, sentence, 'completed', (o) => (o.value as { readonly error?: unknown } | null)?.error === code);

/** Places in a session's window for requests that free nothing. */
const windowPlaces = 112;

export const limitReaches: readonly Reach[] = [
  refused('keys-full', 'The limit of keys was reached.', 'TOO_MANY_KEYS'),
  refused('locks-full', 'The limit of locks held at once was reached.', 'TOO_MANY_LOCKS'),
  refused('queue-full', 'The queue of a lock was full.', 'QUEUE_FULL'),
  refused('reentries-full', 'An owner had acquired its lock as often as it may.', 'REENTRY_LIMIT'),
  refused('barriers-full', 'The limit of barriers was reached.', 'TOO_MANY_BARRIERS'),
  refused('participants-full', 'The limit of a barrier’s participants was reached.', 'TOO_MANY_PARTICIPANTS'),
  refused('siblings-full', 'The limit of a key’s concurrent values was reached.', 'SIBLINGS_FULL'),
  refused('actors-full', 'The limit of the writers of a key was reached.', 'KEY_ACTORS_FULL'),
  reach('window-full', 'As many requests of a client waited as the window of a session holds.', (hit) => {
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
