/** Coverage goals about barriers. */
import { Barriers } from '../../properties/run/barriers.ts';
import { LogOrder } from '../../properties/run/log-order.ts';
import { follow, coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

/** An arrival within this time of the deadline counts as a race. */
const raceUs = 50_000;

/** An arrival as its client sees it. */
interface ClientArrival {
  readonly at: number;
  readonly creation: number;
  readonly generation: number;
}

function broken(name: string, reason: string, sentence: string): CoverageGoal {
  return seen(name, sentence, 'barrierBroken', (o) => o.reason === reason);
}

export const barrierGoals: readonly CoverageGoal[] = [
  seen('barrier-tripped', 'A barrier released its participants.', 'barrierTripped'),
  seen('arrival-waited', 'A client was told that its request had to wait, as at a barrier.', 'queued'),
  broken(
    'barrier-timed-out',
    'timeout',
    'A barrier broke (failed its waiting participants) because it timed out.',
  ),
  broken(
    'barrier-broken-by-parent',
    'parent',
    'A barrier broke (failed its waiting participants) because its parent barrier did.',
  ),
  broken('barrier-emptied', 'emptied', 'A barrier broke because its last registered participant left.'),
  broken('barrier-reset', 'reset', 'A reset ended the current generation (round) of a barrier.'),
  coverageGoal('barrier-waiter-left', 'A participant left a barrier that others still waited at.', (hit) => {
    const barriers = new Barriers();
    return {
      ...follow(barriers, Barriers.kinds),
      barrierLeft(o, e) {
        if (barriers.observe(o, e) && barriers.waitingAt(o.creation).size > 0) hit();
      },
    };
  }),
  coverageGoal(
    'barrier-taken-over',
    'A session took over the name of a participant from another session.',
    (hit) => {
      const order = new LogOrder();
      const sessions = new Map<string, number>();
      let leftAt = 0;
      return {
        barrierLeft({ index }, e) {
          if (order.isFirst(index, e.seq)) leftAt = index;
        },
        barrierJoined({ index, creation, participant, session }, e) {
          if (!order.isFirst(index, e.seq)) return;
          const key = `${creation} ${participant}`;
          if (index === leftAt && sessions.get(key) !== session) hit();
          sessions.set(key, session);
        },
      };
    },
  ),
  seen(
    'arrival-withdrawn',
    'A participant took back its arrival at a barrier, and stayed registered.',
    'completed',
    (o) => (o.value as { readonly withdrawn?: unknown } | null)?.withdrawn === true,
  ),
  seen(
    'reset-came-late',
    'The reset of a barrier had no effect, because the generation (round) that it was meant for had ended.',
    'completed',
    (o) => (o.value as { readonly reset?: unknown } | null)?.reset === false,
  ),
  coverageGoal(
    'deadline-raced-arrival',
    'A participant arrived at a barrier within 50 ms of the moment at which the barrier timed out.',
    (hit) => {
      const order = new LogOrder();
      const asked = new Map<number, ClientArrival>();
      const timedOutAt = new Map<string, number>();
      return {
        invoked({ id, op }, { at }) {
          const { f, creation, generation } = op as { f?: unknown; creation?: number; generation?: number };
          if (f === 'arrive' && creation !== undefined && generation !== undefined)
            asked.set(id, { at, creation, generation });
        },
        barrierBroken(o, e) {
          if (o.reason === 'timeout' && order.isFirst(o.index, e.seq))
            timedOutAt.set(`${o.creation} ${o.generation}`, e.at);
        },
        completed({ id, value }) {
          const arrival = asked.get(id);
          asked.delete(id);
          if (arrival === undefined || (value as { outcome?: unknown } | null)?.outcome !== 'broken') return;
          const at = timedOutAt.get(`${arrival.creation} ${arrival.generation}`);
          if (at !== undefined && Math.abs(arrival.at - at) < raceUs) hit();
        },
      };
    },
  ),
];
