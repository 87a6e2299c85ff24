/** `barriers` and `missing` are linearizable reads: they show the barriers as they were at one log index. */
import { checkedCount } from '../checked-count.ts';
import { evidence, side } from '../finding.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { BarrierStates, type BarrierState } from './barrier-states.ts';

/** A barrier as a listing shows it. */
interface Shown {
  readonly name: string;
  readonly creation: number;
  readonly generation: number;
  readonly broken: boolean;
  readonly parent: string | null;
  readonly participants: readonly string[];
  readonly missing: readonly string[] | null;
}

type Query =
  | { readonly f: 'barriers'; readonly after?: number }
  | {
      readonly f: 'missing';
      readonly barrier: string;
      readonly creation: number;
      readonly generation: number;
    };

interface Answer {
  readonly entries?: readonly Shown[];
  readonly more?: boolean;
  readonly missing?: readonly string[] | null;
  readonly error?: string;
}

const notArrived = ({ participants, arrived }: BarrierState): string[] =>
  [...participants].filter((one) => !arrived.has(one));

function shownOf(barrier: BarrierState): Shown {
  const { name, creation, generation, broken, parent, participants } = barrier;
  const missing = notArrived(barrier);
  return {
    name,
    creation,
    generation,
    broken,
    parent: parent?.name ?? null,
    participants: [...participants],
    missing,
  };
}

const namesText = (names: readonly string[] | null | undefined): string =>
  names == null ? 'unknown' : `[${[...names].sort().join(', ')}]`;

/** A replica may have forgotten who was missing when a generation broke. */
function barrierText({ name, creation, generation, broken, parent, participants, missing }: Shown): string {
  const state = broken ? 'broken' : `waiting for ${namesText(missing)}`;
  return `${name}@${creation} under ${parent ?? 'none'} with ${namesText(participants)}, generation ${generation} ${state}`;
}

/** Checks the responses to queries of barriers. */
export const barrierQueriesExact: Property = {
  id: 'barrier-queries-exact',
  sentence:
    'A query of barriers returns their participants, and those who are missing, exactly as they were at one moment during the call.',
  family: 'barriers',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'queries of barriers');
    const nameOf = hostNamer(context);
    const states = new BarrierStates();
    /** All barriers after each entry that changed one. */
    const history: { readonly index: number; readonly barriers: readonly Shown[] }[] = [];
    /** By `creation/generation`: who had not arrived when it tripped or broke. */
    const missed = new Map<string, readonly string[]>();
    const open = new Map<number, { readonly query: Query; readonly notBefore: number }>();

    function beforeEnd(o: { readonly creation: number; readonly generation: number }): void {
      const barrier = states.of(o);
      if (barrier !== undefined) missed.set(`${o.creation}/${o.generation}`, notArrived(barrier));
    }

    function listingTexts(
      after: number,
      barriers: readonly Shown[],
      { entries = [], more }: Answer,
    ): string[] {
      const later = barriers.filter(({ creation }) => creation > after);
      const due = more === true ? later.slice(0, Math.max(1, entries.length)) : later;
      return [due, entries].map((list) => list.map(barrierText).join('; ') || 'no barrier');
    }

    function missingText(
      query: Extract<Query, { f: 'missing' }>,
      barriers: readonly Shown[],
      answer: Answer,
    ): string {
      const { generation, creation } = query;
      const barrier = barriers.find((one) => one.name === query.barrier && one.creation === creation);
      if (barrier === undefined) return answer.error ?? 'an error';
      if (generation > barrier.generation) return 'FUTURE_GENERATION';
      if (generation === barrier.generation && !barrier.broken) return namesText(barrier.missing);
      // Snapshots leave out who was missing, and a generation that a reset has ended has no record here.
      return namesText(answer.missing && (missed.get(`${creation}/${generation}`) ?? answer.missing));
    }

    return {
      on: {
        ...states.following({
          beforeTripped: beforeEnd,
          beforeBroken: beforeEnd,
          changed() {
            history.push({ index: states.order.top, barriers: [...states.byCreation.values()].map(shownOf) });
          },
        }),
        invoked({ id, op }) {
          const query = op as Query;
          if (query.f === 'barriers' || query.f === 'missing')
            open.set(id, { query, notBefore: states.order.top });
        },
        completed(o, e) {
          const asked = open.get(o.id);
          open.delete(o.id);
          if (asked === undefined || o.outcome !== 'ok') return;
          checked.count += 1;
          const { query, notBefore } = asked;
          // A stale response is checked against the state that it had to include.
          const index = Math.max(o.place, notBefore);
          const barriers = history.findLast((one) => one.index <= index)?.barriers ?? [];
          const answer = o.value as Answer;
          const [expected = '', observed = ''] =
            query.f === 'barriers'
              ? listingTexts(query.after ?? 0, barriers, answer)
              : [missingText(query, barriers, answer), answer.error ?? namesText(answer.missing)];
          if (expected === observed) return;
          context.fail({
            rule: o.place < notBefore ? 'stale' : 'wrong-barriers',
            message: `${nameOf(e.node)} asked "${query.f}" and got ${observed}, but at entry ${index} the group had ${expected}.`,
            about: { entry: index },
            expected: side(expected, `The barriers were so at entry ${index}.`, index),
            observed: side(observed, `${nameOf(e.node)} got that response.`, o.place),
            evidence: [evidence(o, e, `got the response to "${query.f}"`)],
          });
        },
      },
    };
  },
};
