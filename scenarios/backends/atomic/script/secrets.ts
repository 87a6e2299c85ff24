/** For `show --emit script`: recognizes passwords and tokens in requests, to keep them out of the script. */
import { masked } from '../../../engine/secrets/mask.ts';
import { isPassword, secrecyOf, type Secrecy } from '../../../engine/secrets/secrecy.ts';
import { hasNameAmong, credentialsIn } from '../../recorded/credentials.ts';
import { loginsIn } from '../../recorded/logins.ts';
import { DISTINCT_LENGTH } from '../../recorded/secrets.ts';
import type { Message } from '../../../programs/services/journeys/fields.ts';
import type { Exchange } from './exchanges.ts';
import type { FoundValue } from './request-values.ts';
import type { Response } from './parts/values.mjs';

export class Secrets {
  readonly #passwordNames: readonly string[];
  readonly #values: readonly string[];

  constructor(exchanges: readonly Exchange[]) {
    const sent = exchanges.map(({ request: { http }, response }) => ({
      method: http.method,
      request: http,
      status: Number.parseInt(response.status),
      response: messageOf(response),
    }));
    this.#passwordNames = loginsIn(sent).passwordNames;
    this.#values = sent
      .flatMap(({ request }) => credentialsIn(request, this.#passwordNames))
      .flatMap(({ value }) => (value.length >= DISTINCT_LENGTH ? value : []));
  }

  isPassword({ kind, label, value }: FoundValue): boolean {
    const isNamed = hasNameAmong(label, this.#passwordNames);
    return kind === 'field' && (isNamed || isPassword({ names: [label], value }));
  }

  secrecyOf(found: FoundValue): Secrecy {
    const { kind, label, value } = found;
    const isKnown = masked(value) !== value || this.#values.some((secret) => value.includes(secret));
    if (isKnown || this.isPassword(found)) return 'secret';
    // The word before such a value is not its name.
    if (kind === 'word' || kind === 'path') return 'plain';
    const secrecy = secrecyOf({ place: kind === 'field' ? 'body' : kind, names: [label], value });
    // A header costs a user only one more variable.
    return secrecy === 'unsure' && kind !== 'field' ? 'secret' : secrecy;
  }
}

function messageOf({ text, body }: Response): Message {
  const lines = text.slice(0, text.length - body.length).matchAll(/^([\w-]+): (.*)$/gm);
  return { target: '', headers: [...lines].map(([, name = '', value = '']) => [name, value]), body };
}
