/** Turns the requests of a recording into steps, which know what they take from earlier ones. */
import { fieldsOf, type Field, type Message } from '../services/journeys/fields.ts';
import { firstError, keyOf, type JourneyStep } from '../services/journeys/journey.ts';
import { chosenValues, settingsOf, type Chosen } from './fresh.ts';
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
  const sent = exchanges.map(({ request }) => fieldsOf(request));
  const settings = settingsOf(sent);
  const isOwn = (field: Field, i: number): boolean =>
    !settings.has(keyOf(field)) &&
    !links[i]!.some(({ key, value }) => value === field.value && key === keyOf(field));
  const allChosen = chosenValues(
    exchanges,
    sent.map((fields, i) => fields.filter((field) => isOwn(field, i))),
  );
  return exchanges.map((exchange, i) => {
    const { method, request, status, response } = exchange;
    const chosen = allChosen[i]!;
    const ids = [...links[i]!, ...chosen.filter(({ seemsUnique }) => seemsUnique)].map(({ value }) => value);
    return {
      name: nameOf(exchange, ids),
      method,
      request: withoutOrigin(/^(GET|HEAD)$/.test(method) ? { ...request, body: '' } : request),
      links: links[i]!,
      status,
      hasErrors: firstError(response.body) !== undefined,
      settings: sent[i]!.map(keyOf).filter((key) => settings.has(key)),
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
