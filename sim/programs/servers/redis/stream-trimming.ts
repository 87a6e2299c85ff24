/** MAXLEN and MINID of XADD and XTRIM. */
import type { Options } from './command.ts';
import type { Limits } from './data/compact.ts';
import { placeOf } from './data/group.ts';
import type { StreamId } from './data/stream-id.ts';
import { readId } from './data/stream-id.ts';
import type { Stream } from './data/stream.ts';
import { errors, RedisError } from './errors.ts';

/** The most entries that are removed at once, if a node may have any number. */
const NODES_MAX = 10_000;

export class Trimming {
  readonly #maxLength: number = 0;
  readonly #minId: StreamId | null = null;
  readonly #exact: boolean = true;
  #most = Infinity;

  /** @param strategy the option that was just read */
  constructor(strategy: string, options: Options, limits: Limits) {
    let text = options.text();
    if (text === '~' || text === '=') {
      this.#exact = text === '=';
      text = options.text();
    }
    if (strategy === 'MINID') this.#minId = readId(text, 0);
    else if (strategy === 'MAXLEN') {
      if (!/^-?\d+$/.test(text)) throw errors.notInteger;
      this.#maxLength = Number(text);
      if (this.#maxLength < 0) throw new RedisError('ERR The MAXLEN argument must be >= 0.');
    } else throw errors.syntax;
    if (!this.#exact) this.#most = 100 * limits['stream-node-max-entries'] || NODES_MAX;
    if (options.peek() !== 'LIMIT') return;
    if (this.#exact)
      throw new RedisError('ERR syntax error, LIMIT cannot be used without the special ~ option');
    options.name();
    this.#most = options.integer() || Infinity;
  }

  /** @returns how many entries were removed */
  trim(stream: Stream): number {
    const { entries } = stream;
    const over = this.#minId === null ? entries.length - this.#maxLength : placeOf(entries, this.#minId);
    return entries.cut(0, this.#exact ? over : this.#wholeNodes(stream, over)).length;
  }

  /** With `~`, Redis removes only whole nodes. */
  #wholeNodes({ entries }: Stream, over: number): number {
    let count = 0;
    while (count < over) {
      const { node } = entries.at(count)!;
      const end = entries.firstPast((entry) => entry.node > node);
      if (end > over || end > this.#most) break;
      count = end;
    }
    return count;
  }
}
