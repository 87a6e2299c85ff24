/** Generates the clients' calls for `discovered()`. Each tests one route, after the requests it needs. */
import { least } from 'd3-array';
import type { CallContext, CallFields } from '../../programs/services/clients/calls.ts';
import { isAside, type ChainCall, type ChainStep } from '../../programs/services/clients/linked-calls.ts';
import { withNeeded } from '../../programs/services/clients/references.ts';
import { fillIn } from '../../programs/services/clients/response-values.ts';
import type { MadeUp } from './play/call-log.ts';
import { valueOf } from './play/fresh.ts';
import type { WalkCall } from './rehearsal.ts';

/** The walk has the lower ones. */
const FIRST_SERIAL = 100_000;
const VALUES_MAX = 128;
const FAR_WEEKS = 150;

export function drawsOf(
  calls: readonly WalkCall[],
  nowMs: number,
): Record<string, (context: CallContext) => CallFields> {
  const own = [...calls.entries()].filter(([, { op }]) => !isAside(op));
  const draws = [...Map.groupBy(own, ([, { op }]) => op.f)].flatMap(([route, all]) => {
    const chains = all
      .map(([place]) => withNeeded([place], (one) => calls[one]?.op))
      .filter((places) => places.every((place) => calls[place]?.repeats !== 'never'));
    const shortest = least(chains, ({ length }) => length);
    return shortest === undefined ? [] : [[route, drawOf(shortest, calls, nowMs)] as const];
  });
  return Object.fromEntries(draws);
}

function drawOf(
  places: readonly number[],
  calls: readonly WalkCall[],
  nowMs: number,
): (context: CallContext) => CallFields {
  const blanks: { readonly fresh: MadeUp['$fresh']; readonly index: number }[] = [];
  const chain = places.flatMap((index) => calls[index] ?? []);
  const hasSession = chain.at(-1)?.isOfSession === false;
  const $chain = chain.map(({ op, isOfSession, repeats }, i): ChainStep => {
    const index = places[i] ?? 0;
    const blank = ({ $fresh }: MadeUp): unknown => {
      const fresh = repeats === 'with new numbers' ? { ...$fresh, numbers: 'distinct' as const } : $fresh;
      return { $fresh: blanks.push({ fresh, index }) - 1 };
    };
    return {
      index,
      op: fillIn(op, '$fresh', blank) as ChainStep['op'],
      ...(hasSession && isOfSession && { isOfSession }),
    };
  });
  return ({ calls: earlier, clients, client }) => {
    const call = earlier * clients + client;
    const fresh = blanks.map(({ fresh: one, index }, i) =>
      valueOf(one, {
        serial: FIRST_SERIAL + call * VALUES_MAX + i,
        request: call + index,
        numbers: one.numbers,
        nowMs,
        // Near dates are soon taken, and a program may refuse far ones.
        weeks: earlier % 2 === 0 ? undefined : FAR_WEEKS,
      }),
    );
    return { $chain, fresh } satisfies ChainCall;
  };
}
