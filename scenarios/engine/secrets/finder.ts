/**
 * Finds secrets in texts. A text may have only a piece of one, because logs and timelines cut long values.
 */
import type { SecretForm } from './forms.ts';
import { isPlainWords, isShortWord } from './parts.ts';

/** At `at`, the text has the characters `from` … `to` − 1 of the secret. */
export interface SecretMatch {
  readonly secret: SecretForm;
  readonly at: number;
  readonly from: number;
  readonly to: number;
}

type Start = Pick<SecretMatch, 'secret' | 'from'>;

/** The shortest piece that counts. On each side it must reach a cut, or the end of its secret. */
const PIECE_MIN = 4;
/** From this length on, a piece counts anywhere, unless it is plain words. */
const RANDOM_PIECE_MIN = 8;
const WORDS_PIECE_MIN = 20;
/** A secret that repeats itself would make the search quadratic. */
const STARTS_MAX = 64;
/** As in `pw%3Dtiger`, or in the JSON of a new line. */
const endsWithEscape = /(%[\dA-F]{2}|\\[nrt])$/i;
const mask = /\$\{[\w.-]+\}/y;

export class SecretFinder {
  /** The places in secrets, by the `PIECE_MIN` characters that begin there. */
  readonly #starts = new Map<string, Start[]>();

  /** If two secrets have the same text, the first gives its name. */
  constructor(secrets: readonly SecretForm[]) {
    const seen = new Set<string>();
    for (const secret of secrets) {
      const key = `${secret.isDivisible} ${secret.text}`;
      if (seen.has(key)) continue;
      seen.add(key);
      const pieceMin = Math.max(PIECE_MIN, secret.pieceMin);
      const last = secret.isDivisible ? Math.max(0, secret.text.length - pieceMin) : 0;
      for (let from = 0; from <= last; from += 1) this.#add({ secret, from });
    }
  }

  /** From left to right, without overlaps. Masks that the text has already are passed over. */
  findIn(text: string): readonly SecretMatch[] {
    const all: SecretMatch[] = [];
    for (let at = 0; at <= text.length - PIECE_MIN;) {
      const maskLength = lengthOfMask(text, at);
      const found = maskLength > 0 ? null : this.#longestAt(text, at);
      if (found !== null) all.push(found);
      at += found === null ? Math.max(maskLength, 1) : lengthOf(found);
    }
    return all;
  }

  #add(start: Start): void {
    const key = start.secret.text.slice(start.from, start.from + PIECE_MIN);
    const starts = this.#starts.get(key) ?? [];
    if (start.from === 0 || starts.length < STARTS_MAX) starts.push(start);
    this.#starts.set(key, starts);
  }

  #longestAt(text: string, at: number): SecretMatch | null {
    let best: SecretMatch | null = null;
    for (const { secret, from } of this.#starts.get(text.slice(at, at + PIECE_MIN)) ?? []) {
      let to = from + PIECE_MIN;
      while (to < secret.text.length && secret.text[to] === text[at + to - from]) to += 1;
      const found = { secret, at, from, to };
      if ((best === null || isBetter(found, best)) && counts(found, text)) best = found;
    }
    return best;
  }
}

export function lengthOf({ from, to }: SecretMatch): number {
  return to - from;
}

export function isWhole(found: SecretMatch): boolean {
  return lengthOf(found) === found.secret.text.length;
}

/** A whole secret that is long and random equals no word of ours. */
export function isUnmistakable(found: SecretMatch): boolean {
  return isWhole(found) && lengthOf(found) >= RANDOM_PIECE_MIN && !isPlainWords(found.secret.text);
}

function isBetter(found: SecretMatch, other: SecretMatch): boolean {
  return lengthOf(found) === lengthOf(other)
    ? isWhole(found) && !isWhole(other)
    : lengthOf(found) > lengthOf(other);
}

/** 0: no mask begins there. */
function lengthOfMask(text: string, at: number): number {
  if (text[at] !== '$') return 0;
  mask.lastIndex = at;
  return mask.exec(text)?.[0].length ?? 0;
}

/** Whether the match is more than chance. */
function counts(found: SecretMatch, text: string): boolean {
  const { secret, at, from, to } = found;
  const piece = secret.text.slice(from, to);
  const end = at + piece.length;
  const [before, behind] = [text.slice(Math.max(0, at - PIECE_MIN), at), text.slice(end, end + PIECE_MIN)];
  const isRandom = !isPlainWords(piece) && /\D/.test(piece);
  const isInWord = (/[a-z\d]$/i.test(before) && !endsWithEscape.test(before)) || /^[a-z\d]/i.test(behind);
  if (isWhole(found))
    return isRandom || !isInWord || (piece.length >= RANDOM_PIECE_MIN && !isShortWord(piece));
  if (!secret.isDivisible || isShortWord(secret.text) || piece.length < secret.pieceMin) return false;
  if (piece.length >= (isRandom ? RANDOM_PIECE_MIN : WORDS_PIECE_MIN)) return true;
  const isCutBehind = /^ ?(…|\.\.\.)/.test(behind) || (isRandom && /^(\r?\n|$)/.test(behind));
  const isCutBefore = /(…|\.\.\.) ?$/.test(before) || (isRandom && /(^|\n)$/.test(before));
  const [isFirst, isLast] = [from === 0, to === secret.text.length];
  return (isCutBehind && (isFirst || isCutBefore)) || (isCutBefore && isLast);
}
