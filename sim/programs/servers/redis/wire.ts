/** Reads the protocol of Redis (RESP2 and RESP3), and leaves out the lengths. */

/** Longer tokens without a space (ids of locks, digests of scripts) are shortened. */
const TOKEN_MAX = 24;
const TOKEN_SHOWN = 4;
/** The number of values that are shown of a list. */
const VALUES_MAX = 12;
/** … and of a command. Scripts have many keys before their arguments. */
const WORDS_MAX = 40;
const SCRIPT_MAX = 60;

const decoder = new TextDecoder();
const anAnswer = /^([+:-][^\r]*|[$*%~>=!]-?\d+|_|#[tf]|[,(][-+.\dainfe]+)\r\n/;

interface Read {
  readonly words: string;
  /** The position after the value. */
  readonly end: number;
}

/** Only this many bytes of a chunk are read. */
const BYTES_MAX = 2_000;

export function formatChunk(data: Uint8Array, asks: boolean): string | null {
  return formatRedis(decoder.decode(data.subarray(0, BYTES_MAX)), asks);
}

/** Commands or answers; null if it is neither. */
export function formatRedis(text: string, asks: boolean): string | null {
  if (!(asks ? /^\*\d+\r\n\$/ : anAnswer).test(text)) return null;
  const values: string[] = [];
  for (let at = 0; at < text.length;) {
    const value = readValue(text, at);
    if (value === null) break;
    values.push(asks ? command(value.words) : value.words);
    at = value.end;
  }
  return values.join('; ');
}

/** A command by its words. A long script is left out, so that its keys and arguments show. */
export function formatCommand(words: readonly string[]): string {
  const scriptAt = /^eval(_ro)?$/i.test(words[0] ?? '') ? 1 : /^script$/i.test(words[0] ?? '') ? 2 : -1;
  const shown = words
    .slice(0, WORDS_MAX)
    .map((word, i) => (i === scriptAt && word.length > SCRIPT_MAX ? '(script)' : shortToken(word)));
  return command(shown.join(' ')) + (words.length > WORDS_MAX ? ' …' : '');
}

function command(words: string): string {
  return words.replace(/^\S+/, (name) => name.toUpperCase());
}

/** Null if the text ends here, or has no valid length. */
function readValue(text: string, at: number): Read | null {
  const lineEnd = text.indexOf('\r\n', at);
  if (lineEnd < 0) return null;
  const line = text.slice(at + 1, lineEnd);
  const next = lineEnd + 2;
  switch (text[at]) {
    case '=':
    case '!':
    case '$': {
      const length = Number(line);
      if (!Number.isInteger(length)) return null;
      if (length < 0) return { words: 'nil', end: next };
      return { words: shortToken(text.slice(next, next + length)), end: next + length + 2 };
    }
    case '*':
    case '~':
    case '>':
      return readList(text, next, Number(line));
    case '%':
      return readList(text, next, 2 * Number(line));
    case '_':
      return { words: 'nil', end: next };
    case '#':
      return { words: line === 't' ? 'true' : 'false', end: next };
    case '-':
      return { words: `error ${line}`, end: next };
    default:
      return { words: line, end: next };
  }
}

function readList(text: string, from: number, length: number): Read {
  if (length < 0) return { words: 'nil', end: from };
  const values: string[] = [];
  let at = from;
  for (let i = 0; i < length; i += 1) {
    const value = readValue(text, at);
    if (value === null) break;
    values.push(value.words);
    at = value.end;
  }
  const more = values.length > VALUES_MAX ? ' …' : '';
  return { words: length === 0 ? 'nothing' : values.slice(0, VALUES_MAX).join(' ') + more, end: at };
}

function shortToken(text: string): string {
  if (text === '') return '""';
  return text.length > TOKEN_MAX && /^[\w+/=-]+$/.test(text) ? `${text.slice(0, TOKEN_SHOWN)}…` : text;
}
