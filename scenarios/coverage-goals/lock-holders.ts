/** Coverage goals about lock holders, which follow sessions to the hosts of their clients. */
import { HostStates } from '../../properties/run/host-states.ts';
import { Locks } from '../../properties/run/locks.ts';
import { follow, coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

export const holderGoals: readonly CoverageGoal[] = [
  coverageGoal(
    'holder-died-with-waiter',
    'A client died while it held a lock that others waited for.',
    (hit) => {
      const locks = new Locks();
      return {
        ...follow(locks, Locks.kinds),
        crashed(_o, e) {
          if (locks.heldAt(e.node).some(([, { waiting }]) => waiting.length > 0)) hit();
        },
      };
    },
  ),
  coverageGoal(
    'reentrant-holder-died',
    'A client died while it held a lock that it had acquired more than once (re-entrantly).',
    (hit) => {
      const locks = new Locks();
      return {
        ...follow(locks, Locks.kinds),
        crashed(_o, e) {
          if (locks.heldAt(e.node).some(([, { count }]) => count > 1)) hit();
        },
      };
    },
  ),
  coverageGoal(
    'holder-died-across-failover',
    'A lock holder died, and its lease expired under a new leader.',
    (hit) => {
      let elections = 0;
      /** For each lock, the session of its dead holder, and the number of elections before its death. */
      const died = new Map<string, { readonly session: number; readonly elections: number }>();
      const locks = new Locks();
      return {
        ...follow(locks, Locks.kinds),
        lockFreed(o, e) {
          if (!locks.observe(o, e)) return;
          const death = died.get(o.lock);
          died.delete(o.lock);
          if (o.reason === 'expired' && death?.session === o.session && elections > death.elections) hit();
        },
        leaderElected: () => void (elections += 1),
        crashed(_o, e) {
          for (const [lock, { holder }] of locks.heldAt(e.node))
            died.set(lock, { session: holder, elections });
        },
      };
    },
  ),
  coverageGoal('holder-slept-through-lease', 'A lease ran out while its holder was paused.', (hit) => {
    const hosts = new HostStates();
    const locks = new Locks();
    return {
      ...follow(locks, Locks.kinds),
      ...follow(hosts, HostStates.kinds),
      lockFreed(o, e) {
        if (!locks.observe(o, e) || o.reason !== 'expired') return;
        const host = locks.hostOf(o.session);
        if (host !== undefined && hosts.of(host) === 'paused') hit();
      },
    };
  }),
  {
    name: 'resource-wrote',
    sentence: 'An external resource that checks fencing tokens accepted a write.',
    watch: (hit) => ({ on: { resourceWrote: hit } }),
  },
  seen(
    'resource-refused',
    'An external resource refused a write because its fencing token was stale.',
    'completed',
    (o) => typeof o.value === 'object' && o.value !== null && 'mark' in o.value,
  ),
  {
    name: 'work-started',
    sentence: 'A client started work under a lock that it renews automatically.',
    watch: (hit) => ({ on: { workStarted: hit } }),
  },
];
