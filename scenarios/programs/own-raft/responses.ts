/**
 * Decides what the response of an unknown Raft means. Many refuse a request with status 200, in words of
 * their own. So a write counts as acknowledged only if one with a response of the same form has been read
 * back. Whatever remains unclear is an unknown outcome, which accuses nobody.
 */
import { isObject } from '../../../core/text/plain-data.ts';
import { parsed } from '../messages/decoded.ts';

export interface Response {
  readonly status: number;
  readonly text: string;
}

const ACCEPTED = 202;
const NOT_FOUND = 404;
const refusalWords =
  /\b(error|fail(ed|ure)?|timed? ?out|retry|try again|unavailable|pending|queued|unknown|lost|rejected)\b|not?[ _-]?(the[ _-]|a[ _-])?(leader|quorum)|redirect/i;
const absenceWords = /not[ _-]?found|no such|ErrNoKey|does(n't| not) exist/i;
const valueName = /^(values?|val|result|data|response)$/i;
/** Other flags may stand for a refusal, as `TimedOut` does. One of these that means a refusal is known. */
const harmlessFlag = /found|exist|present|missing|^has|^(hit|ok|success)$/i;
const codeName = /code|status|^err|^ret/i;
/**
 * A write of unknown outcome is sometimes read back, too. So once one form is known to mean success, another
 * needs this many.
 */
const READ_BACKS_MIN = 3;

/** The values that the clients of one run have written, and the responses that they have learnt to trust. */
export class KnownWrites {
  /** By key, then by value: the form of its response. Null: it has none, or a refusal. */
  readonly #written = new Map<string, Map<string, string | null>>();
  /** By form: the values that were read back after such a response. */
  readonly #readBack = new Map<string, Set<string>>();
  /** The texts and codes in the responses that had a value. */
  readonly #wordsOfValues = new Set<string>();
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
    const form = formOf(response, key, value);
    this.#valuesOf(key).set(value, form);
    const needed = this.#readBack.keys().next().value === form ? 1 : READ_BACKS_MIN;
    const isKnown = !this.#waitsForRead || (this.#readBack.get(form)?.size ?? 0) >= needed;
    this.hasAcknowledged ||= isKnown;
    return isKnown;
  }

  /** Whether a read of this write would show the first form of a response that means success. */
  isWorthReadingBack(key: string, value: string): boolean {
    return this.#waitsForRead && this.#readBack.size === 0 && !this.wasRefused(key, value);
  }

  /** Also true if it got no response. */
  wasRefused(key: string, value: string): boolean {
    return this.#valuesOf(key).get(value) === null;
  }

  /** Null: the key has no value. Undefined: the response cannot be read as a value. */
  valueIn(key: string, response: Response): string | null | undefined {
    const written = this.#valuesOf(key);
    const [value, other] = new Set(response.text.match(/[a-z\d]+/g)?.filter((word) => written.has(word)));
    if (value === undefined) return this.#saysAbsent(key, response) ? null : undefined;
    if (other !== undefined || isRefusal(response)) return undefined;
    const form = written.get(value);
    if (form != null) this.#readBack.getOrInsertComputed(form, () => new Set()).add(value);
    for (const word of wordsIn(parsed(response.text), key)) this.#wordsOfValues.add(word);
    return value;
  }

  /** A follower may also answer with no value, but then it says something that a leader does not. */
  #saysAbsent(key: string, response: Response): boolean {
    const { status, text } = response;
    if (/leader|redirect/i.test(text)) return false;
    if ((status === NOT_FOUND || status < 300) && absenceWords.test(text)) return true;
    if (status !== NOT_FOUND && isRefusal(response)) return false;
    const json = parsed(text);
    const isEmpty = /^\s*(null|\{\s*\})?\s*$/.test(text) || hasNoValue(key, json);
    return isEmpty && wordsIn(json, key).every((word) => this.#wordsOfValues.has(word));
  }

  #valuesOf(key: string): Map<string, string | null> {
    return this.#written.getOrInsertComputed(key, () => new Map());
  }
}

export function isRefusal({ status, text }: Response): boolean {
  return status < 200 || status >= 300 || refuses(parsed(text) ?? text);
}

function refuses(value: unknown): boolean {
  if (!isObject(value)) return value === false || (typeof value === 'string' && refusalWords.test(value));
  return Object.entries(value).some(
    ([name, one]) =>
      (/^(err(or)?s?|redirect\w*|(wrong|not)_?leader)$/i.test(name) &&
        Boolean(one) &&
        !/^(ok)?$/i.test(String(one))) ||
      (one === false
        ? /^(ok|success|status|result|accepted|committed|(is_?)?leader)$/i.test(name)
        : refuses(one)),
  );
}

/**
 * The response without what differs between writes: their keys, values, ids and indexes. The numbers 0 and 1
 * stay, and so do codes, because they may be all that tells a refusal from a success.
 */
function formOf({ status, text }: Response, key: string, value: string): string {
  const general = text.replace(/[a-z\d]+(-[\da-f-]{16,})?/gi, (word) =>
    word === key || word === value ? '*' : /^[01]$/.test(word) ? word : withoutNumbers(word),
  );
  const codes = wordsIn(parsed(text), key).filter((word) => word.startsWith('='));
  return `${status} ${general} ${codes.join()}`;
}

function withoutNumbers(text: string): string {
  return text.replace(/[\da-f-]{16,}|\d+/g, '#');
}

/** The texts of a JSON value other than the key, its flags, and its codes, each as `=503`. */
function wordsIn(json: unknown, key: string): string[] {
  if (!isObject(json)) return [];
  return Object.entries(json).flatMap(([name, one]) => {
    if (typeof one === 'number') return codeName.test(name) ? `=${one}` : [];
    if (typeof one === 'boolean') return harmlessFlag.test(name) ? [] : `${name} ${one}`;
    if (typeof one === 'string') return one === key || one === '' ? [] : withoutNumbers(one);
    return wordsIn(one, key);
  });
}

function hasNoValue(key: string, json: unknown): boolean {
  if (!isObject(json)) return false;
  return Object.entries(json).some(
    ([name, one]) =>
      ((name === key || valueName.test(name)) && /^(null|""|\[null\])$/.test(JSON.stringify(one))) ||
      hasNoValue(key, one),
  );
}
