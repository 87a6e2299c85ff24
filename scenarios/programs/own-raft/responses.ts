/**
 * Decides what the response of an unknown Raft means. Many refuse a request with status 200, in words of
 * their own. So a write counts as acknowledged only if one with a response of the same form has been read
 * back. Whatever remains unclear is an unknown outcome, which accuses nobody.
 */
import { madeAt } from '../../../properties/map-entries.ts';
import { parsed } from '../messages/decode.ts';
import { isObject } from '../messages/fields.ts';

export interface Response {
  readonly status: number;
  readonly text: string;
}

const ACCEPTED = 202;
const NOT_FOUND = 404;
const refusalWords =
  /\b(error|fail(ed|ure)?|timed? ?out|retry|try again|unavailable)\b|not?[ _-]?(the[ _-]|a[ _-])?leader|redirect/i;
const absenceWords = /not[ _-]?found|no such|does(n't| not) exist/i;
const valueName = /^(values?|val|result|data|response)$/i;

/** What the clients of one run have written, and have learnt about the responses. */
export class KnownWrites {
  /** By key, then by value: the form of its response. Null: it has none, or a refusal. */
  readonly #written = new Map<string, Map<string, string | null>>();
  readonly #successForms = new Set<string>();
  readonly #waitsForRead: boolean;
  hasAcknowledged = false;

  /** @param waitsForRead false if there is no read, or if the user's own module tells a refusal */
  constructor(waitsForRead: boolean) {
    this.#waitsForRead = waitsForRead;
  }

  sends(key: string, value: string): void {
    this.#valuesOf(key).set(value, null);
  }

  isAcknowledged(key: string, value: string, response: Response): boolean {
    if (isRefusal(response) || response.status === ACCEPTED) return false;
    const form = `${response.status} ${response.text.replace(/[\da-f-]{16,}|\d+/g, '#')}`;
    this.#valuesOf(key).set(value, form);
    const isKnown = !this.#waitsForRead || this.#successForms.has(form);
    this.hasAcknowledged ||= isKnown;
    return isKnown;
  }

  /** Null: the key has no value. Undefined: the response cannot be read as a value. */
  valueIn(key: string, response: Response): string | null | undefined {
    const written = this.#valuesOf(key);
    const [value, other] = new Set(response.text.match(/[a-z\d]+/g)?.filter((word) => written.has(word)));
    if (value === undefined) return saysAbsent(key, response) ? null : undefined;
    if (other !== undefined || isRefusal(response)) return undefined;
    const form = written.get(value);
    if (form != null) this.#successForms.add(form);
    return value;
  }

  #valuesOf(key: string): Map<string, string | null> {
    return madeAt(this.#written, key, () => new Map());
  }
}

export function isRefusal({ status, text }: Response): boolean {
  return status < 200 || status >= 300 || refuses(parsed(text) ?? text);
}

function refuses(value: unknown): boolean {
  if (!isObject(value)) return value === false || (typeof value === 'string' && refusalWords.test(value));
  return Object.entries(value).some(
    ([name, one]) =>
      (/^(err(or)?s?|redirect\w*)$/i.test(name) && Boolean(one) && String(one) !== '') ||
      (one === false
        ? /^(ok|success|status|result|accepted|committed|(is_?)?leader)$/i.test(name)
        : refuses(one)),
  );
}

/** A follower may also answer with no value, but then it usually speaks of the leader. */
function saysAbsent(key: string, response: Response): boolean {
  const { status, text } = response;
  if (/leader|redirect/i.test(text)) return false;
  if (status === NOT_FOUND || (status < 300 && absenceWords.test(text))) return true;
  if (isRefusal(response)) return false;
  return /^\s*(null|\{\s*\})?\s*$/.test(text) || hasNoValue(key, parsed(text));
}

function hasNoValue(key: string, json: unknown): boolean {
  if (!isObject(json)) return false;
  return Object.entries(json).some(
    ([name, one]) =>
      ((name === key || valueName.test(name)) && /^(null|""|\[null\])$/.test(JSON.stringify(one))) ||
      hasNoValue(key, one),
  );
}
