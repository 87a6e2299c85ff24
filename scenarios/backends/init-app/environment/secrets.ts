/** Replaces whatever looks like a key or a password by a made-up value. */
import { percentDecoded } from '../../../../core/text/plain-data.ts';
import { isSecret, looksRandom, pair } from '../../../engine/secrets/signs.ts';
import { madeUp, madeUpAccount, madeUpKey } from '../../../engine/secrets/made-up.ts';

const placeholder = /^(|[*.x?-]+|<.*>|\[.*\])$/i;
/** A shorter secret would also match by chance. */
const minSecretLength = 6;

const urlPassword = /(:\/\/[^:/\s]{0,99}:)(?!\d+(?:[/,\s]|$))((?:(?![,\s]\w+:\/\/).){1,999})@/g;
const urlKey = /(https?:\/\/)([^:/@\s]+)@(?![^/\s]*@)/g;
/** Whoever knows the last part of such an address can use it. */
const secretAddress = /HOOK|SECRET/i;
const lastPart = /(?<=:\/\/[^/]{1,255}\/.{0,999})[^/?]{8,}$/;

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
    if (value.includes('made-up@') && value === madeUpAccount()) return value;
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

  /** Replaces the secrets that were seen elsewhere. A plain word such as `admin` has other uses. */
  withoutKnown(text: string): string {
    const results = [...this.#madeUp.values()];
    if (results.includes(text)) return text;
    return [...this.#madeUp]
      .filter(
        ([secret]) =>
          secret.length >= minSecretLength && !/^[a-z]{1,11}$/.test(secret) && !this.#hosts.has(secret),
      )
      .filter(([secret]) => text.includes(secret) && !results.some((result) => result.includes(secret)))
      .sort(([a], [b]) => b.length - a.length)
      .reduce((result, [secret, other]) => result.replaceAll(secret, other), text);
  }

  #within(label: string, text: string): string {
    const ours = (): string[] => [...this.#madeUp.values()];
    const isOurs = (word: string): boolean =>
      ours().some((one) => word.includes(one) || (word.length >= 16 && one.includes(word)));
    const inUrl = (_: string, before: string, secret: string): string =>
      `${before}${encodeURIComponent(this.replace(label, percentDecoded(secret)))}@`;
    const inPair = (whole: string, name: string, between: string, value: string): string => {
      const [, before = '', secret = '', after = ''] = /^(["']|Bearer |Basic )?(.*?)(["']?)$/s.exec(value)!;
      if (!isSecret(name, secret) || isOurs(percentDecoded(secret))) return whole;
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
