/** Coverage goals about watches. */
import { seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

export const watchGoals: readonly CoverageGoal[] = [
  seen(
    'watch-fell-behind',
    'A watch ended with an error, because the replicas no longer had the next change that it needed.',
    'completed',
    ({ value }) => (value as { readonly error?: unknown } | null)?.error === 'WATCH_BEHIND',
  ),
  {
    name: 'watch-outlived-leader',
    sentence: 'A watch that had begun under one leader reported a change under another.',
    watch(hit) {
      let elections = 0;
      const electionsAtStart = new Map<number, number>();
      return {
        on: {
          leaderElected: () => void (elections += 1),
          watchStarted: ({ id }: { id: number }) => void electionsAtStart.set(id, elections),
          watchHeard({ id }: { id: number }) {
            if (electionsAtStart.get(id) !== elections) hit();
          },
        },
      };
    },
  },
];
