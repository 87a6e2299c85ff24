/**
 * Finds and replaces values in a text, however they are encoded. It decodes the text layer by layer, because
 * no list has all the ways in which programs escape a value. Inside this file, each character is one byte.
 */
import { madeAt } from '../../../../properties/map-entries.ts';

/** The characters `from` … `to` − 1 of a text become `text`. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** A text, or a part of it, without one layer of encoding. */
interface Decoding {
  readonly text: string;
  /** Turns edits of the decoded text into edits of the encoded one. */
  readonly encoded: (edits: readonly Edit[]) => readonly Edit[];
}

interface Escape {
  readonly pattern: RegExp;
  readonly decode: (written: string) => string;
  readonly encode: (text: string) => string;
}

/** A link in JSON in an attribute of HTML has three layers. */
const LAYERS_MAX = 4;
/** Shorter values cannot be searched. */
const START_LENGTH = 4;

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };
const entity = /&(?:#\d{1,6}|#x[\da-f]{1,5}|amp|lt|gt|quot|apos);/gi;
const hexOf = (byte: string): string => byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0');
const inUrl: Omit<Escape, 'pattern'> = {
  decode: (written) => (written === '+' ? ' ' : String.fromCharCode(parseInt(written.slice(1), 16))),
  encode: (text) => text.replace(/[^\w.~-]/g, (byte) => `%${hexOf(byte)}`),
};
const escapes: readonly Escape[] = [
  { pattern: /%[\da-f]{2}/gi, ...inUrl },
  { pattern: /%[\da-f]{2}|\+/gi, ...inUrl },
  {
    pattern: /\\u[dD][89abAB]\w\w\\u[\da-fA-F]{4}|\\u[\da-fA-F]{4}|\\x[\da-fA-F]{2}|\\[^]/g,
    decode: (written) =>
      written.length === 2
        ? (controls[written[1]!] ?? written[1]!)
        : bytesOf(written.replace(/\\.(\w+)/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)))),
    encode: (text) => JSON.stringify(text).slice(1, -1),
  },
  { pattern: entity, decode: (written) => bytesOf(withoutEntities(written)), encode: withEntities },
];
/** Eight bytes or more. A mail breaks the lines of base64. */
const base64Run = /(?:[\w+/-]{60,}\r?\n)+[\w+/-]*={0,2}|[\w+/-]{11,}={0,2}/g;
const hexRun = /[\da-f]{16,}/gi;

export function withoutEntities(text: string): string {
  return text.replace(entity, (written) => {
    const name = written.slice(1, -1).toLowerCase();
    return entities[name] ?? String.fromCodePoint(Number(name.replace('#x', '0x').replace('#', '')));
  });
}

export function withEntities(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

export function kindOfBase64(text: string): 'base64' | 'base64url' {
  return (/[-_]/.test(text) || text.length % 4 !== 0) && !/[+/]/.test(text) ? 'base64url' : 'base64';
}

export class ValueSearch {
  /** By their bytes. */
  readonly #values = new Map<string, string>();
  /** The lengths of the values, by their first bytes. Thousands of tokens may begin alike. */
  readonly #lengths = new Map<number, Set<number>>();

  constructor(values: Iterable<string> = []) {
    for (const value of values) this.add(value);
  }

  add(value: string): void {
    const bytes = bytesOf(value);
    if (bytes.length < START_LENGTH) return;
    this.#values.set(bytes, value);
    madeAt(this.#lengths, startAt(bytes, 0), () => new Set()).add(bytes.length);
  }

  /** @param isBinary each character of the text is one byte */
  foundIn(text: string, isBinary = false): ReadonlySet<string> {
    const found = new Set<string>();
    const note = (value: string): string => {
      found.add(value);
      return value;
    };
    this.replacedIn(text, note, isBinary);
    return found;
  }

  /** A replacement gets the encoding of the value that it replaces. */
  replacedIn(text: string, replace: (value: string) => string, isBinary = false): string {
    if (this.#values.size === 0) return text;
    // Layers that are taken off in another order mostly give the same text.
    const known = Array.from({ length: LAYERS_MAX + 1 }, () => new Map<string, readonly Edit[]>());
    const editsIn = (own: string, layer: number): readonly Edit[] =>
      madeAt(known[layer]!, own, () => {
        const decodings = layer < LAYERS_MAX ? decodingsOf(own) : [];
        const inner = decodings.flatMap((one) => one.encoded(editsIn(one.text, layer + 1)));
        return withoutOverlaps([...this.#plainEdits(own, replace), ...inner]);
      });
    const bytes = isBinary ? text : bytesOf(text);
    const edits = editsIn(bytes, 0);
    if (edits.length === 0) return text;
    return isBinary ? edited(bytes, edits) : textOf(edited(bytes, edits));
  }

  #plainEdits(text: string, replace: (value: string) => string): readonly Edit[] {
    const edits: Edit[] = [];
    for (let from = 0; from <= text.length - START_LENGTH; from += 1) {
      const lengths = this.#lengths.get(startAt(text, from));
      if (lengths === undefined) continue;
      for (const length of lengths) {
        const to = from + length;
        const value = to > text.length ? undefined : this.#values.get(text.slice(from, to));
        if (value !== undefined && !isInLongerNumber(text, from, to))
          edits.push({ from, to, text: bytesOf(replace(value)) });
      }
    }
    return edits;
  }
}

/** The text itself, and each readable text that it holds under layers of encoding. */
export function readingsOf(text: string): readonly string[] {
  const all = new Set([bytesOf(text)]);
  let newest = [...all];
  for (let layer = 0; layer < LAYERS_MAX; layer += 1) {
    const inner = new Set(newest.flatMap(decodingsOf).map((one) => one.text));
    newest = [...inner].filter((one) => !all.has(one));
    for (const one of newest) all.add(one);
  }
  return [...all]
    .map(textOf)
    .filter((one, i) => i === 0 || text.includes('\ufffd') || !one.includes('\ufffd'));
}

function decodingsOf(text: string): readonly Decoding[] {
  const runs = (pattern: RegExp, encoding: 'base64' | 'hex', shifts: readonly number[]): Decoding[] =>
    [...text.matchAll(pattern)].flatMap(({ 0: run, index }) =>
      // Other characters may stand before the encoded ones, as in a path.
      shifts.flatMap((shift) => decodedRun(run.slice(shift), index + shift, encoding) ?? []),
    );
  return [
    ...escapes.flatMap((one) => unescaped(text, one) ?? []),
    ...runs(base64Run, 'base64', [0, 1, 2, 3]),
    ...runs(hexRun, 'hex', [0, 1]),
  ];
}

/** Undefined: the text has no such escape. */
function unescaped(text: string, { pattern, decode, encode }: Escape): Decoding | undefined {
  const plain = text.replace(pattern, decode);
  if (plain === text) return undefined;
  const encoded = (edits: readonly Edit[]): readonly Edit[] => {
    const matches = text.matchAll(pattern);
    let next = edits.length === 0 ? undefined : matches.next().value;
    let shift = 0;
    // The edits are in order, so the escapes before each position are counted only once.
    const positionOf = (position: number): number => {
      for (; next !== undefined && next.index - shift < position; next = matches.next().value)
        shift += next[0].length - decode(next[0]).length;
      return position + shift;
    };
    return edits.map((one) => ({
      from: positionOf(one.from),
      to: positionOf(one.to),
      text: encode(one.text),
    }));
  };
  return { text: plain, encoded };
}

/** Undefined: it holds no text. */
function decodedRun(run: string, from: number, encoding: 'base64' | 'hex'): Decoding | undefined {
  const text = Buffer.from(run, encoding).toString('latin1');
  if (!/(?:[\s!-~]|[\xc2-\xf4][\x80-\xbf]{1,3}){6}/.test(text)) return undefined;
  const encoded = (edits: readonly Edit[]): readonly Edit[] => {
    if (edits.length === 0) return [];
    const bytes = Buffer.from(edited(text, edits), 'latin1');
    return [{ from, to: from + run.length, text: bytes.toString(encoding === 'hex' ? encoding : kindOfBase64(run)) }];
  };
  return { text, encoded };
}

/** In order. Of two that begin alike, the longer one stays: it has a whole value, or a whole escape. */
function withoutOverlaps(edits: readonly Edit[]): readonly Edit[] {
  const kept: Edit[] = [];
  for (const edit of edits.toSorted((a, b) => a.from - b.from || b.to - a.to))
    if (edit.from >= (kept.at(-1)?.to ?? 0)) kept.push(edit);
  return kept;
}

function edited(text: string, edits: readonly Edit[]): string {
  const parts = edits.map((one, i) => text.slice(edits[i - 1]?.to ?? 0, one.from) + one.text);
  return parts.join('') + text.slice(edits.at(-1)?.to ?? 0);
}

function isInLongerNumber(text: string, from: number, to: number): boolean {
  return /^\d+$/.test(text.slice(from, to)) && /\d/.test(text.charAt(from - 1) + text.charAt(to));
}

/** A small integer, because a map is fastest with those. */
function startAt(text: string, at: number): number {
  let start = 0;
  for (let i = 0; i < START_LENGTH; i += 1) start = (start << 7) ^ text.charCodeAt(at + i);
  return start;
}

function bytesOf(text: string): string {
  return Buffer.from(text).toString('latin1');
}

function textOf(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}
