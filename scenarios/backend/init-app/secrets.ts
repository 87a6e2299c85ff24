/** Replaces whatever looks like a key or a password by a made-up value. */
import { keyPrefix, madeUp, madeUpKey } from './made-up.ts';

const secretWord =
  /^(\w*(SECRET|PASSWORD|PASSWD|PASSPHRASE|TOKEN|(API|APP|SECRET|PRIVATE|ACCESS|MASTER|SIGNING|LICENSE|JWT|ENCRYPTION|SESSION|COOKIE|AUTH|HMAC)KEY)S?\d*|JWT|(DB|PG|REQUIRE)?PASS|PWD?|KEYS?|SALT|PEPPER|CREDENTIALS?|CREDS|AUTH|AUTHORIZATION|IV|PIN|SIG|SIGNATURE|HASH)$/;
const settingWord =
  /^(EXP\w*|TTL|TIME\w*|AGE|LIFE\w*|DURATION|LENGTH|LEN|SIZE|ROUNDS?|COST|MIN|MAX|LIMIT|NAME|HEADER|PREFIX|ALG\w*|TYPE|MODE|METHOD|STRATEGY|PROVIDERS?|DRIVER|ISSUER|AUDIENCE|DOMAIN|HOST|PORT|URL|URI|ENDPOINT|ROUTE|PATH|FILE|DIR|ENABLED?|DISABLED?|REQUIRED|USER(NAME)?|EMAIL|SUBJECT|REGEX|FIELD)$/;
const switchWord = /^(USE|ENABLE|DISABLE|REQUIRE|ALLOW|SKIP|SHOW|HIDE|IS)$/;
const booleanOrTime =
  /^(true|false|yes|no|on|off|none|bcrypt|argon2\w{0,2}|0|1|\d{1,6} ?(ms|s|m|h|d|w|y|seconds?|mins?|minutes?|hours?|days?|weeks?))$/i;
const path = /^(\.{1,2}\/|\/(run|etc|var|app|usr)\/)[\w./-]+$|^[\w./-]+\.(pem|crt|json|p8)$/;
const placeholder = /^(|[*.x?-]+|<.*>|\[.*\])$/i;

const urlPassword = /(:\/\/[^:/\s]{0,99}:)(?!\d+(?:[/,\s]|$))((?:(?![,\s]\w+:\/\/).){1,999})@/g;
const urlKey = /(https?:\/\/)([^:/@\s]+)@(?![^/\s]*@)/g;
/** Whoever knows the last part of such an address can use it. */
const secretAddress = /HOOK|SECRET/i;
const lastPart = /(?<=:\/\/[^/]{1,255}\/.{0,999})[^/?]{8,}$/;
/** `token=a`, `"password": "a"` and `--key a`. */
const pair =
  /(?<![\w-]|:\/\/)(?=[\w-]{0,60}?(?:secret|pass|pwd|token|key|auth|sig|salt|cred))([\w-]{1,80})(["']? ?[=:] ?|(?<=--[\w-]{1,80}) )("[^"]+"|'[^']+'|(?:Bearer |Basic )?[^\s"'&;,}]+)/gi;

export function isSecretName(name: string): boolean {
  const words = name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toUpperCase()
    .split(/[^A-Z\d]+/);
  if (/BASIC_?AUTH_?USERS|AUTH_BASIC$|(KEY|TOKEN|SECRET)_\w*VALUE$/i.test(name)) return true;
  if (/^(PARTITION|SORT|PRIMARY|FOREIGN|ROUTING)_KEY$/i.test(name)) return false;
  // These also begin the names of whole groups of settings, as in AUTH_LOGIN_PAGE.
  const isGroup = (word: string, at: number): boolean =>
    /^(AUTH|HASH|AUTHORIZATION|JWT)$/.test(word) && at < words.length - 1;
  const last = words.findLastIndex((word, at) => secretWord.test(word) && !isGroup(word, at));
  return (
    last >= 0 && !switchWord.test(words[0]!) && !words.slice(last + 1).some((word) => settingWord.test(word))
  );
}

/** A number is a setting in TOKEN_VALIDITY or SALT, but not in PASSWORD. */
function isSecret(name: string, value: string): boolean {
  const isAmount =
    /^\d{1,10}$/.test(value) && !/(SECRET|PASS\w*|PWD?|TOKEN|KEY|PIN|AUTH|ID)(_?\d+)?$/i.test(name);
  return isSecretName(name) && !isAmount && !booleanOrTime.test(value) && !path.test(value);
}

/** A long run of letters and digits in which they change often, as they do in no name. */
function looksRandom(word: string): boolean {
  if (keyPrefix.test(word) && word.length >= 16) return true;
  if (/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(word)) return true;
  return (
    word.split(/[-_/]/).some((part) => {
      const changes = part.match(/\d[a-z]|[a-z]\d/gi)?.length ?? 0;
      const humps = part.match(/[a-z][A-Z]/g)?.length ?? 0;
      return part.length >= 16 && (2 * changes + humps) * 4 >= part.length;
    }) ||
    (word.length >= 32 && [/\d/, /[a-z]/, /[A-Z]/].every((kind) => kind.test(word)))
  );
}

export class Secrets {
  readonly #madeUp = new Map<string, string>();
  readonly #labels = new Set<string>();
  readonly #hosts: ReadonlySet<string>;

  constructor(hosts: ReadonlySet<string>) {
    this.#hosts = hosts;
  }

  /** The same secret always gets the same value. It depends only on the label and on the secret's shape. */
  replace(label: string, secret: string): string {
    const key = placeholder.test(secret) ? `${label}=` : secret;
    if (!this.#madeUp.has(key)) {
      let unique = label;
      while (this.#labels.has(unique)) unique += '+';
      this.#labels.add(unique);
      this.#madeUp.set(key, madeUp(unique, secret));
    }
    return this.#madeUp.get(key)!;
  }

  /** The value of a variable, without secrets. */
  concealed(name: string, value: string): string {
    const key = madeUpKey(name, value);
    if (key !== undefined) return key;
    const isUrl = /^[\w+]+:\/\//.test(value);
    if (isSecret(name, value) && !isUrl) return this.replace(name, value);
    const host = /^https?:\/\/([^/:]+)/.exec(value)?.[1] ?? '';
    if (host.includes('.') && secretAddress.test(`${name} ${value}`))
      return this.#within(
        name,
        value.replace(lastPart, (part) => this.replace(name, part)),
      );
    return /ALPHABET|CHARSET/i.test(name) ? value : this.#within(name, value);
  }

  concealedArguments(words: readonly string[]): string[] {
    return words.map((word, at) => {
      const option =
        /^--[\w-]+$/.test(words[at - 1] ?? '') && !word.startsWith('-') ? words[at - 1]! : 'argument';
      return this.withoutKnown(this.concealed(option, word));
    });
  }

  /** Replaces the secrets that were seen elsewhere. A plain word such as `postgres` has other uses. */
  withoutKnown(text: string): string {
    const results = [...this.#madeUp.values()];
    if (results.includes(text)) return text;
    return [...this.#madeUp]
      .filter(([secret]) => secret.length >= 6 && !/^[a-z]{1,11}$/.test(secret) && !this.#hosts.has(secret))
      .filter(([secret]) => text.includes(secret) && !results.some((result) => result.includes(secret)))
      .sort(([a], [b]) => b.length - a.length)
      .reduce((result, [secret, other]) => result.replaceAll(secret, other), text);
  }

  #within(label: string, text: string): string {
    const ours = (): string[] => [...this.#madeUp.values()];
    const isOurs = (word: string): boolean =>
      ours().some((one) => word.includes(one) || (word.length >= 16 && one.includes(word)));
    const inUrl = (_: string, before: string, secret: string): string =>
      `${before}${encodeURIComponent(this.replace(label, decoded(secret)))}@`;
    const inPair = (whole: string, name: string, between: string, value: string): string => {
      const [, before = '', secret = '', after = ''] = /^(["']|Bearer |Basic )?(.*?)(["']?)$/s.exec(value)!;
      if (!isSecret(name, secret) || isOurs(decoded(secret))) return whole;
      return name + between + before + this.replace(label, secret) + after;
    };
    // Base64 has slashes, but in a URL or a path they part the words.
    const hasPath = /:\/\/|^\.{0,2}\/\w+\/|\.[a-z]{2,4}$/.test(text);
    const inWord = (word: string): string =>
      looksRandom(word) && !isOurs(word) ? this.replace(label, word) : word;
    return text
      .replace(urlPassword, inUrl)
      .replace(urlKey, inUrl)
      .replace(pair, inPair)
      .replace(hasPath ? /[\w+-]{16,}={0,2}/g : /[\w+/-]{16,}={0,2}/g, inWord);
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
