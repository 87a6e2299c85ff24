/** Cuts texts into the pieces that may differ from run to run: times, ids and other words. */

export interface Token {
  readonly text: string;
  /** `serial`: it may be from a sequence that the trial has moved. `gap`: spaces and punctuation. */
  readonly type: 'time' | 'serial' | 'word' | 'gap';
}

/** A trial moves all sequences to numbers from here on, which other data hardly has. */
export const FIRST_SERIAL = 73_000_000;
export const SERIALS_APART = 10_000;
const SEQUENCES_MAX = 100;

const alone = (pattern: string): string => String.raw`(?<![A-Za-z\d.])(?:${pattern})(?![A-Za-z\d])`;
const TIME = [
  String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d(?::?\d\d)?)?`,
  String.raw`\b\d\d?:\d\d:\d\d\b`,
  // The id of an entry in a stream.
  alone(String.raw`[12]\d{12}-\d+`),
  // Seconds, milliseconds or microseconds since 1970.
  alone(String.raw`[12]\d{9}(?:\d{3}){0,2}(?:\.\d+)?`),
].join('|');
const UUID = String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`;
/** Serials are the ten million numbers from `FIRST_SERIAL` on. */
const MILLIONS = Array.from({ length: 10 }, (_, i) => FIRST_SERIAL / 1_000_000 + i);
const SERIAL = alone(String.raw`0*(?:${MILLIONS.join('|')})\d{6}`);
const KNOWN_FORM = new RegExp(`(${UUID})|(${TIME})|(${SERIAL})`, 'g');
/** All signs of base64 and of hashed passwords, so that a random text is one word. */
const WORD = /([\p{L}\d_+/=.$-]+)/u;
const ID_LENGTH_LEAST = 12;

/** @param ids whole values of the same run. Each is a word of its own, also within a longer one */
export function tokensOf(text: string, ids: readonly string[] = []): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (const { 0: found, 2: time, 3: serial, index } of text.matchAll(KNOWN_FORM)) {
    tokens.push(...wordsOf(text.slice(at, index), ids));
    if (serial !== undefined) tokens.push({ text: String(Number(serial)), type: 'serial' });
    else tokens.push({ text: found, type: time === undefined ? 'word' : 'time' });
    at = index + found.length;
  }
  return [...tokens, ...wordsOf(text.slice(at), ids)];
}

function wordsOf(text: string, ids: readonly string[]): Token[] {
  return text.split(WORD).flatMap((piece, i): Token[] => {
    if (piece === '') return [];
    if (i % 2 === 0) return [{ text: piece, type: 'gap' }];
    const id =
      piece.length > ID_LENGTH_LEAST
        ? ids.find((candidate) => candidate !== piece && piece.includes(candidate))
        : undefined;
    if (id === undefined) return [{ text: piece, type: 'word' }];
    const at = piece.indexOf(id);
    return [
      ...wordsOf(piece.slice(0, at), ids),
      { text: id, type: 'word' },
      ...wordsOf(piece.slice(at + id.length), ids),
    ];
  });
}

/**
 * Whether a moved sequence can have given this number. A repeat starts halfway to the next sequence.
 * @param most how many numbers the run can have drawn
 */
export function mayBeDrawn(serial: string, most: number): boolean {
  const nth = (Number(serial) - FIRST_SERIAL) % (SERIALS_APART / 2);
  return nth > 0 && nth <= most;
}

/** Whether a moved sequence begins with these digits. */
export function isBeginningOfSerial(digits: string): boolean {
  const above = Number(digits.padEnd(String(FIRST_SERIAL).length, '0')) - FIRST_SERIAL;
  return above >= 0 && above < SEQUENCES_MAX * SERIALS_APART && above % SERIALS_APART === 0;
}

/** Whether a word has the form of a random id, a token or a hash. */
export function looksGenerated(word: string): boolean {
  if (word.length < ID_LENGTH_LEAST || /^-?\d+\.\d+$/.test(word)) return false;
  return /\d/.test(word) || /[a-z][A-Z].*[a-z][A-Z]/.test(word);
}

export function isTime(text: string): boolean {
  const tokens = tokensOf(text);
  return tokens.length === 1 && tokens[0]?.type === 'time';
}
