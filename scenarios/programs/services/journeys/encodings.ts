/**
 * Finds and replaces values in a text, however they are encoded. It decodes the text layer by layer, because
 * no list has all the ways in which programs escape a value. Inside this file, each character is one byte.
 */
import { firstOfEach } from '../../../../properties/map-entries.ts';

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
  /** After escapes: where these may have completed a run of base64. All other runs were there before. */
  readonly joints?: readonly number[];
  /** It is a file, such as a picture, which has no further layer. */
  readonly isFile?: boolean;
}

type Layer = Pick<Decoding, 'text' | 'joints' | 'isFile'>;

type Run = readonly [text: string, at: number];

interface Escape {
  readonly pattern: RegExp;
  readonly decode: (written: string) => string;
  readonly encode: (text: string) => string;
}

/** A link in JSON in an attribute of HTML has three layers. */
const LAYERS_MAX = 4;
/** Shorter values cannot be searched. */
const START_LENGTH = 4;
/** A longer run that does not decode to text is a file. */
const FILE_LENGTH = 4_000;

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
  // A mail breaks the lines of base64.
  { pattern: /\r?\n(?<=[\w+/-]{60}\r?\n)(?=[\w+/=-])/g, decode: () => '', encode: (text) => text },
];
/** Eight bytes or more. With `{11,}`, V8 would overflow its stack on a run of megabytes. */
const base64Run = /[\w+/-]{11}[\w+/-]*={0,2}/g;
const inBase64 = /^[\w+/=-]?$/;
const hexRun = /[\da-f]{16}[\da-f]*/gi;
const readable = /(?:[\s!-~]|[\xc2-\xf4][\x80-\xbf]{1,3}){8}|^[\s!-~]+$/;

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
    this.#lengths.getOrInsertComputed(startAt(bytes, 0), () => new Set()).add(bytes.length);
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
    const editsIn = (own: Layer, depth: number): readonly Edit[] =>
      known[depth]!.getOrInsertComputed(own.text, () => {
        const decodings = depth < LAYERS_MAX ? decodingsOf(own) : [];
        const inner = decodings.flatMap((one) => one.encoded(editsIn(one, depth + 1)));
        return withoutOverlaps([...this.#plainEdits(own.text, replace), ...inner]);
      });
    const bytes = isBinary ? text : bytesOf(text);
    const edits = editsIn({ text: bytes }, 0);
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

/** The text itself, and each text that it holds under layers of encoding. */
export function readingsOf(text: string): readonly string[] {
  let newest: readonly Layer[] = [{ text: bytesOf(text) }];
  const all = new Set(newest.map((one) => one.text));
  for (let depth = 0; depth < LAYERS_MAX; depth += 1) {
    const inner = newest.flatMap(decodingsOf).filter((one) => one.isFile !== true && !all.has(one.text));
    newest = firstOfEach(inner, (one) => one.text);
    for (const one of newest) all.add(one.text);
  }
  return [...all].map(textOf);
}

function decodingsOf({ text, joints, isFile = false }: Layer): readonly Decoding[] {
  if (isFile) return [];
  const runsOf = (pattern: RegExp): readonly Run[] =>
    [...text.matchAll(pattern)].map(({ 0: run, index }) => [run, index]);
  const decoded = (runs: readonly Run[], encoding: 'base64' | 'hex', shifts: readonly number[]): Decoding[] =>
    runs
      .filter(([run]) => mayHoldText(run, encoding))
      // Other characters may stand before the encoded ones, as in a path.
      .flatMap(([run, at]) =>
        shifts.flatMap((shift) => decodedRun(run.slice(shift), at + shift, encoding) ?? []),
      );
  return [
    ...escapes.flatMap((one) => unescaped(text, one) ?? []),
    ...decoded(joints === undefined ? runsOf(base64Run) : runsAround(text, joints), 'base64', [0, 1, 2, 3]),
    ...decoded(joints === undefined ? runsOf(hexRun) : [], 'hex', [0, 1]),
  ];
}

function runsAround(text: string, positions: readonly number[]): readonly Run[] {
  const runs: Run[] = [];
  let end = 0;
  for (const position of positions) {
    if (position < end) continue;
    let start = position;
    while (start > end && inBase64.test(text.charAt(start - 1))) start -= 1;
    end = position;
    while (end < text.length && inBase64.test(text.charAt(end))) end += 1;
    for (const { 0: run, index } of text.slice(start, end).matchAll(base64Run))
      runs.push([run, start + index]);
  }
  return runs;
}

/** Most runs are ids or words, and decoding them all would take most of the time. */
function mayHoldText(run: string, encoding: 'base64' | 'hex'): boolean {
  return encoding === 'hex' ? /(?:[2-7].){4}|[c-e].[89ab]./i.test(run) : /[A-Z][^A-Z]*[A-Z]/.test(run);
}

/** Undefined: the text has no such escape. */
function unescaped(text: string, { pattern, decode, encode }: Escape): Decoding | undefined {
  const joints: number[] = [];
  let saved = 0;
  const plain = text.replace(pattern, (written: string, at: number) => {
    const own = decode(written);
    if (inBase64.test(own)) joints.push(at - saved);
    saved += written.length - own.length;
    return own;
  });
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
  return { text: plain, encoded, joints };
}

/** Undefined: it holds no text. */
function decodedRun(run: string, from: number, encoding: 'base64' | 'hex'): Decoding | undefined {
  const text = Buffer.from(run, encoding).toString('latin1');
  const isFile = run.length > FILE_LENGTH && /[^\s!-\xff]/.test(text.slice(16, 200));
  if (!isFile && !readable.test(text)) return undefined;
  const encoded = (edits: readonly Edit[]): readonly Edit[] => {
    if (edits.length === 0) return [];
    const bytes = Buffer.from(edited(text, edits), 'latin1');
    return [
      {
        from,
        to: from + run.length,
        text: bytes.toString(encoding === 'hex' ? encoding : kindOfBase64(run)),
      },
    ];
  };
  return { text, encoded, isFile };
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
