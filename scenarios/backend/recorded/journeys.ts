/** Splits a recording into journeys: short sequences of requests that work without the others. */
import { group } from 'd3-array';
import { fieldsOf, type Message } from '../services/journeys/fields.ts';
import { firstError, type JourneyStep, type Link } from '../services/journeys/journey.ts';
import { chosenValues, type Chosen } from './fresh.ts';
import type { Exchange } from './har.ts';
import { linksOf } from './links.ts';
import { hasSucceeded, nameOf, writes } from './operations.ts';

/** One way to replay a journey. */
export interface Form {
  readonly steps: readonly JourneyStep[];
  readonly chosen: readonly Chosen[];
}

export interface Journey {
  /** Its main request, with the number of the journey: `POST /orders (journey 3)`. */
  readonly name: string;
  /** A recording does not show all that a request needs. So a trial takes the first form that works. */
  readonly forms: readonly Form[];
}

/** A journey has at most so many requests of its own, besides those that they need. */
const OWN_MAX = 6;
/** The longer form has at most so many earlier writes of its session. */
const EARLIER_MAX = 12;

export function journeysOf(exchanges: readonly Exchange[]): readonly Journey[] {
  const links = linksOf(exchanges);
  const chosen = chosenValues(exchanges, links);
  const names = exchanges.map(nameOf);
  const uses = exchanges.map(({ request }) =>
    fieldsOf(request).flatMap(({ value }) => chosen.get(value) ?? []),
  );
  const needs = exchanges.map((_, i) =>
    [...links[i]!.map(({ from }) => from.step), ...uses[i]!.map(({ step }) => step)].filter(
      (step) => step < i,
    ),
  );
  const formOf = (own: readonly number[], keepsNames: boolean): Form => {
    const all = withNeeds(own, needs);
    const values = new Set(all.flatMap((i) => uses[i]!).filter(({ step }) => all.includes(step)));
    return {
      steps: all.map((i) => stepOf(exchanges[i]!, names[i]!, links[i]!, all)),
      chosen: [...values].filter(({ kind }) => !keepsNames || kind !== 'name'),
    };
  };
  const journeys: Journey[] = [];
  const covered = new Set<string>();
  const outcomeOf = (i: number): string =>
    `${names[i]} ${exchanges[i]!.status} ${hasSucceeded(exchanges[i]!)}`;
  for (const session of sessionsOf(needs))
    for (let start = 0; start < session.length; start += OWN_MAX) {
      const own = session.slice(start, start + OWN_MAX);
      const added = own.filter((i) => !covered.has(outcomeOf(i)));
      if (added.length === 0) continue;
      for (const i of own) covered.add(outcomeOf(i));
      const isWrite = (i: number): boolean => writes(exchanges[i]!) && hasSucceeded(exchanges[i]!);
      const longer = [...session.slice(0, start).filter(isWrite).slice(-EARLIER_MAX), ...own];
      const forms = [formOf(own, false), formOf(longer, false), formOf(own, true), formOf(longer, true)];
      journeys.push({
        name: `${names[added.findLast(isWrite) ?? added.at(-1)!]} (journey ${journeys.length + 1})`,
        forms: [...new Map(forms.map((form) => [JSON.stringify(form), form])).values()],
      });
    }
  return journeys;
}

/** The requests that share values, directly or through others. */
function sessionsOf(needs: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const first = [...needs.keys()];
  const rootOf = (i: number): number => {
    let root = i;
    while (first[root] !== root) root = first[root] = first[first[root]!]!;
    return root;
  };
  for (const [i, earlier] of needs.entries()) for (const other of earlier) first[rootOf(i)] = rootOf(other);
  return [...group(needs.keys(), rootOf).values()];
}

function withNeeds(own: readonly number[], needs: readonly (readonly number[])[]): readonly number[] {
  const all = new Set(own);
  for (const i of all) for (const other of needs[i]!) all.add(other);
  return [...all].sort((a, b) => a - b);
}

function stepOf(
  exchange: Exchange,
  name: string,
  links: readonly Link[],
  all: readonly number[],
): JourneyStep {
  const { method, request, status, response } = exchange;
  return {
    name,
    method,
    request: withoutOrigin(/^(GET|HEAD)$/.test(method) ? { ...request, body: '' } : request),
    links: links.map((link) => ({ ...link, from: { ...link.from, step: all.indexOf(link.from.step) } })),
    status,
    hasErrors: firstError(response.body) !== undefined,
  };
}

/** The replay puts the origin of the simulated service in front. */
function withoutOrigin(request: Message): Message {
  const headers = request.headers.map(([name, value]) => [name, name === 'origin' ? '' : value] as const);
  return { ...request, headers };
}
