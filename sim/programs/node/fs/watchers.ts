/** The binding `fs_event_wrap`, and `StatWatcher` of the binding `fs`: how Node's library watches files. */
import { basename } from 'node:path/posix';
import type { Alarm } from '../../../streams/connection.ts';
import type { ActiveHandle } from '../../program/active-resources.ts';
import type { Surroundings } from '../handles/handle.ts';
import { Handle } from '../handles/handle.ts';
import type { Encoding, Path } from './paths.ts';
import { inEncoding, pathAsString } from './paths.ts';
import { Problem } from './problems.ts';
import { statsOf } from './stats.ts';
import type { Volume } from './volume.ts';
import type { FoundEntry } from './walk.ts';

export interface Around {
  readonly volume: Volume;
  readonly at: (path: string) => string;
  readonly streams: Surroundings;
}

/** Keeps the program running until it is closed. */
abstract class Watcher extends Handle implements ActiveHandle {
  abstract readonly resource: string;
  #isOpen = false;

  get initialized(): boolean {
    return this.#isOpen;
  }
  get keepsRunning(): boolean {
    return this.#isOpen && this.hasRef();
  }
  protected opened(): void {
    this.#isOpen = true;
    this.around.guest.activeResources.handles.add(this);
  }
  protected override closes(): void {
    this.#isOpen = false;
    this.around.guest.activeResources.handles.delete(this);
  }
}

export function makeFsEvent(around: Around): new () => object {
  const { volume, at, streams } = around;
  const { guest, code } = streams;
  return class FSEvent extends Watcher {
    readonly resource = 'FSEventWrap';
    /** Node's library sets it. */
    declare onchange: (status: number, event: string, name: string | Buffer | null) => void;
    #end = (): void => {};
    readonly #emit = guest.bound((event: string, name: string | Buffer) => this.onchange(0, event, name));

    constructor() {
      super(streams);
    }
    /** @returns the number of an error; 0: none */
    start(path: Path, isPersistent: boolean, _: boolean, encoding: Encoding): number {
      const text = pathAsString(path);
      try {
        const found = volume.find(at(text));
        this.#end = volume.watches.add(found.path, (event, name) =>
          this.#emit(event, inEncoding(name === '' ? basename(text) : name, encoding)),
        );
      } catch (error) {
        if (error instanceof Problem) return code(error.code);
        throw error;
      }
      if (!isPersistent) this.unref();
      this.opened();
      return 0;
    }
    protected override closes(): void {
      this.#end();
      super.closes();
    }
  };
}

/** Looks at a file from time to time. */
export function makeStatWatcher(around: Around): new (bigint: boolean) => object {
  const { volume, at, streams } = around;
  const { guest, code } = streams;
  return class StatWatcher extends Watcher {
    readonly resource = 'StatWatcher';
    /** Node's library sets it. */
    declare onchange: (status: number, stats: Float64Array | BigInt64Array) => void;
    readonly #bigint: boolean;
    readonly #emit = guest.bound((status: number, stats: Float64Array | BigInt64Array) =>
      this.onchange(status, stats),
    );
    #last: FoundEntry | null = null;
    /** 0: the file is there; null: it was not looked at yet. */
    #status: number | null = null;
    #next: Alarm | null = null;

    constructor(bigint: boolean) {
      super(streams);
      this.#bigint = bigint;
    }
    start(path: Path, intervalMs: number): number {
      const full = at(pathAsString(path));
      const look = (): void => {
        this.#look(full);
        if (this.initialized) this.#next = guest.timer(Math.max(1, intervalMs) * 1000, look);
      };
      this.opened();
      this.#next = guest.work(0, look);
      return 0;
    }
    protected override closes(): void {
      this.#next?.cancel();
      super.closes();
    }

    #look(path: string): void {
      let found: FoundEntry | null = null;
      let status = 0;
      try {
        const place = volume.find(path);
        found = { ...place.found, notes: { ...place.found.notes } };
      } catch (error) {
        if (!(error instanceof Problem)) throw error;
        status = code(error.code);
      }
      const [last, lastStatus] = [this.#last, this.#status];
      this.#last = found ?? last;
      this.#status = status;
      const isNews =
        status !== 0
          ? status !== lastStatus
          : lastStatus !== null && (lastStatus !== 0 || !isSame(last!, found!));
      if (isNews) this.#emit(status, this.#both(found, last));
    }
    /** The new numbers, then the old ones. A file that is missing has zeros. */
    #both(now: FoundEntry | null, before: FoundEntry | null): Float64Array | BigInt64Array {
      const bigint = this.#bigint;
      const [first, second] = [now, before].map((found) => (found === null ? [] : statsOf(found, bigint)));
      const both = bigint ? new BigInt64Array(2 * FIELDS) : new Float64Array(2 * FIELDS);
      both.set(first as never);
      both.set(second as never, FIELDS);
      return both;
    }
  };
}

/** The number of fields of `stat`. */
const FIELDS = 18;

function isSame(one: FoundEntry, other: FoundEntry): boolean {
  const [a, b] = [statsOf(one, false), statsOf(other, false)];
  // The time of the last access does not count.
  return a.every((value, i) => i === 10 || i === 11 || value === b[i]);
}
