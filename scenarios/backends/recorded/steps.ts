/** Turns recorded requests into replayable steps, which know the values that they take from earlier ones. */
import { isPassword } from '../../engine/secrets/secrecy.ts';
import { fieldsOf, type Field, type Message } from '../../programs/services/journeys/fields.ts';
import {
  firstError,
  fieldKey,
  leadsToLogin,
  redirectOf,
  refusesInBody,
  type JourneyStep,
} from '../../programs/services/journeys/journey.ts';
import { chosenValues, settingsOf, type Chosen } from './fresh.ts';
import type { Exchange } from './har.ts';
import { linksOf, type GuessedLink, type Links } from './links.ts';
import { creates, endsSession, hasSucceeded, isLogin, operationName, writes } from './operations.ts';

/** Steps name each other by their positions in the recording. */
export interface Step extends JourneyStep, Links {
  readonly links: readonly GuessedLink[];
  /** The values in its request that it or an earlier step chose. */
  readonly chosen: readonly Chosen[];
  /** The logins that have kept a cookie of this step, and so gave nothing new. */
  readonly logins: readonly number[];
  /** What tells it from other requests of its operation, such as `status: 'paid'`. */
  readonly variant: string;
  /** It is a write that sets a password. */
  readonly makesAccount: boolean;
  /** `none`: it reads, or it was refused. */
  readonly effect: 'none' | 'login' | 'logout' | 'write';
}

const choosesBranch = /^_?(state|status|action|intent|op|operation|command|cmd|event|type|kind)$/i;

export function stepsOf(exchanges: readonly Exchange[]): readonly Step[] {
  const found = linksOf(exchanges);
  const links = found.map((one) => one.links);
  const sent = exchanges.map(({ request }) => fieldsOf(request));
  const settings = settingsOf(sent);
  const isOwn = (field: Field, i: number): boolean =>
    !settings.has(fieldKey(field)) &&
    !links[i]!.some(({ key, value }) => value === field.value && key === fieldKey(field));
  const allChosen = chosenValues(
    exchanges,
    sent.map((fields, i) => fields.filter((field) => isOwn(field, i))),
  );
  const loginOfCookie = new Map<string, number>();
  return exchanges.map((exchange, i) => {
    const { method, request, status, response } = exchange;
    const chosen = allChosen[i]!;
    const effect = effectOf(exchange);
    const cookies = links[i]!.filter(({ key }) => key.startsWith('cookie')).map(({ value }) => value);
    if (effect === 'login') for (const cookie of cookies) loginOfCookie.set(cookie, i);
    const branches =
      effect === 'write' ? sent[i]!.filter(({ names }) => choosesBranch.test(names.at(-1) ?? '')) : [];
    const ids = [...links[i]!, ...chosen.filter(({ seemsUnique }) => seemsUnique)].map(({ value }) => value);
    return {
      name: operationName(exchange, ids),
      method,
      request: withoutOrigin(/^(GET|HEAD)$/.test(method) ? { ...request, body: '' } : request),
      ...found[i]!,
      status,
      hasErrors: firstError(request, response) !== undefined,
      leadsToLogin: leadsToLogin(status, response),
      refusesInBody: refusesInBody(response),
      settings: sent[i]!.map(fieldKey).filter((key) => settings.has(key)),
      chosen,
      effect,
      makesAccount: effect === 'write' && creates(exchange) && sent[i]!.some(isPassword),
      logins: cookies.flatMap((cookie) => loginOfCookie.get(cookie) ?? []),
      variant: [
        ...branches.map(({ value }) => value),
        redirectOf(status, response).replace(/[^/]*\d[^/]*/g, ''),
      ].join(),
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
