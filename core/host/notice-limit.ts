/** Keeps those who can connect from filling the log, or from writing lines of their own into it. */
import { visibleInLine } from '../text/visible.ts';

const windowMs = 60_000;
const linesMax = { ofOneHost: 20, inAll: 100 } as const;
const lineLengthMax = 500;

/** Makes one short line of a text that holds words of a stranger. */
export function printable(text: string): string {
  const line = visibleInLine(text);
  return line.length > lineLengthMax ? `${line.slice(0, lineLengthMax)}…` : line;
}

export class NoticeLimit {
  readonly #notice: (line: string) => void;
  /** The texts of this minute, by the host that caused them. */
  readonly #told = new Map<string, Set<string>>();
  #lines = 0;
  #untold = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(notice: (line: string) => void) {
    this.#notice = notice;
  }

  /** Tells a text once a minute for each host. @param origin is added to the line */
  tell(host: string, text: string, origin: string): void {
    this.#timer ??= setTimeout(() => this.#sumUp(), windowMs).unref();
    const told = this.#told.get(host) ?? new Set();
    if (told.has(text) || told.size >= linesMax.ofOneHost || this.#lines >= linesMax.inAll) {
      this.#untold += 1;
      return;
    }
    this.#told.set(host, told.add(text));
    this.#lines += 1;
    this.#notice(`${printable(text)} (from ${origin})`);
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #sumUp(): void {
    if (this.#untold > 0) this.#notice(`more connections were refused in the last minute: ${this.#untold}`);
    this.#told.clear();
    this.#lines = this.#untold = 0;
    this.#timer = undefined;
  }
}
