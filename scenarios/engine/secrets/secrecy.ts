/** Decides whether a value is secret. Recordings, scripts, tests and reports all ask here. */
import { isSecret, isSecretName, keyPrefix, looksRandom } from './signs.ts';

/** A value of a request, of a response or of an env file. */
export interface NamedValue {
  readonly place: 'path' | 'query' | 'header' | 'cookie' | 'body' | 'text' | 'variable';
  /** The names that lead to it, its own last. In a path: the segment before it. */
  readonly names: readonly string[];
  readonly value: string;
}

/** `unsure`: people must look at its place. No output may show its value for that. */
export type Secrecy = 'secret' | 'unsure' | 'plain';

const sessionName = /sess|sid\b|token|auth|jwt|csrf|xsrf|remember|login|hmac/i;
const time = /^\d{4}-\d\d-\d\d[T ][\d:.]+(Z|[+-][\d:]+)?$/;
/** A list of links may have names such as `token`. A key in base64 may begin with a slash, too. */
const plainAddress =
  /^(?=\w+:|\/$|\/.*(auth|token|log[io]|sign|api|key|user|session|callback|admin|v\d))(\w+:\/\/[\w.:-]+)?(\/[a-z_.-]{0,14}|\/v?\d{1,6})*(\?\S*)?$/;
/** Public keys, the test cards of Stripe, and the symbols of coins. */
const publicValue =
  /^(-----BEGIN (RSA )?(PUBLIC KEY|CERTIFICATE)|ssh-\w+ |(tok|pm_card)_[a-z]{3}[a-zA-Z_]*$|[A-Z]{3,5}$)/;
const keyOfThing =
  /^(sort|group|field|cache|object|foreign|partition|flag|feature|url|slug)_?[kK]eys?$|[a-z](For|By)Key$/;
/** A shorter value of a cookie or of `?key=` is mostly a setting. */
const OPAQUE_LENGTH = 16;
const idName = /(^|[_.-]|[a-z](?=[A-Z]))(ids?|uuids?|guids?|Ids?|IDs?|Uuids?)$|etag|idempotency/;
/** A letter, a digit and a sign that no id, address or date has. */
const likePassword = /^(?=.*[a-z])(?=.*\d)(?=.*[!#$*?^])[^\s/{}<>]{8,64}$/i;
/** `record` writes it in place of a password. */
const madeUpPassword = /^Made-Up-\d+-pw!$/;

export const privateKey = /-----BEGIN [A-Z\d ]*PRIVATE KEY[A-Z ]*-----[^]{16,16000}?-----END [A-Z\d ]+-----/g;

/** @param inner how the value holds fields of its own, each of which is checked, too */
export function secrecyOf(field: NamedValue, inner: 'none' | 'json' | 'base64' = 'none'): Secrecy {
  const { place, names, value } = field;
  if (value === '') return 'plain';
  if (place !== 'path' && place !== 'variable' && isPassword(field)) return 'secret';
  if (inner !== 'json' && (hasSecretName(field) || (inner === 'none' && hasSecretForm(field))))
    return 'secret';
  const name = names.at(-1) ?? '';
  if (/sess|(^|[_-])sign/i.test(name) && /^(?=.*\d)[\w.=+/-]{8,}$/.test(value) && !time.test(value))
    return 'unsure';
  if (inner !== 'none' || isIdName(name)) return 'plain';
  return looksRandom(value) || likePassword.test(value) ? 'unsure' : 'plain';
}

export function isPassword({ names, value }: Omit<NamedValue, 'place'>): boolean {
  const name = names.at(-1) ?? '';
  return (/pass(word|phrase|wd)?|pwd/i.test(name) && isSecretName(name)) || madeUpPassword.test(value);
}

export function isIdName(name: string): boolean {
  return idName.test(name);
}

function hasSecretForm({ names, value }: NamedValue): boolean {
  if (keyPrefix.test(value) && looksRandom(value)) return true;
  return value.trim().search(privateKey) === 0 || (isCardNumber(value) && !isIdName(names.at(-1) ?? ''));
}

/** The usual test cards have six equal digits in a row, or repeat two. Programs may know each of them. */
export function isCardNumber(value: string): boolean {
  const digits = /^\d[\d -]{13,21}$/.test(value) ? value.replace(/\D/g, '') : '';
  const hasBrand = /^(3[47]\d{13}|3[068]\d{12}|(4\d|5[0-8]|2[2-7]|35|6\d)\d{14})$/.test(digits);
  return (
    hasBrand && !/(\d)\1{5}|(\d\d)\2{4}/.test(digits) && checkDigitOf(digits.slice(0, -1)) === digits.at(-1)
  );
}

/** The last digit of a card number (Luhn, ISO/IEC 7812). */
export function checkDigitOf(digits: string): string {
  const weighted = [...digits].reverse().map((digit, i) => Number(digit) * (2 - (i % 2)));
  const sum = weighted.reduce((total, part) => total + (part > 9 ? part - 9 : part), 0);
  return String((10 - (sum % 10)) % 10);
}

function hasSecretName({ place, names, value }: NamedValue): boolean {
  const name = names.at(-1) ?? '';
  if (place === 'variable') return isSecret(name, value);
  if ([plainAddress, time, publicValue].some((form) => form.test(value))) return false;
  // The walk goes on into an address, and finds a key in its query.
  const isAddress = /^\w+:\/\/|^\/[a-z]{2,}\//.test(value);
  if (place === 'cookie')
    return isSecretName(name) || (!isAddress && (sessionName.test(name) || value.length >= OPAQUE_LENGTH));
  // The name is only the segment before it, as in /auth/login.
  if (place === 'path') return isSecret(name, value) && looksRandom(value);
  if (/^(x-)?idempotency/i.test(name)) return false;
  // Most such fields name a thing of the application, as the key of a flag does.
  if (/^(keys?|hash|code)$/i.test(name) || keyOfThing.test(name))
    return !isAddress && (looksRandom(value) || (place === 'query' && value.length >= OPAQUE_LENGTH));
  if (isSecret(name, value)) return true;
  const isInSecret = sessionName.test(name) || (isSecretName(names.at(-2) ?? '') && !/id$/i.test(name));
  return isInSecret && !isAddress && !/^author/i.test(name) && looksRandom(value);
}
