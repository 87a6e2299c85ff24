/** Turns the requests of a recording into steps, which know what they take from earlier ones. */
import { fieldsOf, type Message } from '../services/journeys/fields.ts';
import { firstError, type JourneyStep } from '../services/journeys/journey.ts';
import { chosenValues, type Chosen } from './fresh.ts';
import type { Exchange } from './har.ts';
import { linksOf, type GuessedLink } from './links.ts';
import { endsSession, hasSucceeded, isLogin, nameOf, writes } from './operations.ts';

/** Steps name each other by their positions in the recording. */
export interface Step extends JourneyStep {
  readonly links: readonly GuessedLink[];
  /** The values in its request that it or an earlier step chose. */
  readonly chosen: readonly Chosen[];
  /** `none`: it reads, or it was refused. */
  readonly effect: 'none' | 'login' | 'logout' | 'write';
}

export function stepsOf(exchanges: readonly Exchange[]): readonly Step[] {
  const links = linksOf(exchanges);
  const allChosen = chosenValues(exchanges, links);
  return exchanges.map((exchange, i) => {
    const { method, request, status, response } = exchange;
    const chosen = [...new Set(fieldsOf(request).flatMap(({ value }) => allChosen.get(value) ?? []))].filter(
      ({ step }) => step <= i,
    );
    const ids = [...links[i]!, ...chosen.filter(({ seemsUnique }) => seemsUnique)].map(({ value }) => value);
    return {
      name: nameOf(exchange, ids),
      method,
      request: withoutOrigin(/^(GET|HEAD)$/.test(method) ? { ...request, body: '' } : request),
      links: links[i]!,
      status,
      hasErrors: firstError(response.body) !== undefined,
      chosen,
      effect: effectOf(exchange),
    };
  });
}

function effectOf(exchange: Exchange): Step['effect'] {
  if (!hasSucceeded(exchange)) return 'none';
  if (endsSession(exchange)) return 'logout';
  if (!writes(exchange)) return 'none';
  return isLogin(exchange) ? 'login' : 'write';
}

/** The replay puts the origin of the simulated service in front. */
function withoutOrigin(request: Message): Message {
  const headers = request.headers.map(([name, value]) => [name, name === 'origin' ? '' : value] as const);
  return { ...request, headers };
}
