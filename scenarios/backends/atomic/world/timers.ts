/** Tracks the timers that programs set by themselves, and holds chosen ones back during a race test. */
import { mayStandFor } from '../../../../properties/data/inexact-lines.ts';
import type { OwnTimer, TimerWatch } from '../../../../sim/faults/steering.ts';

export class Timers implements TimerWatch {
  /** How far the script has moved all clocks forward. */
  skippedMs = 0;
  /** By host and key: the latest timer of each loop, and `skippedMs` when its loop last ran. */
  readonly #latest = new Map<string, { readonly timer: OwnTimer; readonly skippedMs: number }>();
  #closed = new Set<string>();
  /** The one loop on one host that runs although its key is closed. */
  #open = '';
  /** Those that are due. An interval is here once, however many rounds it has missed. */
  readonly #held = new Map<OwnTimer, () => void>();
  /** The keys of the timers, by those with inexact lines. */
  readonly #renamed = new Map<string, string>();

  set(timer: OwnTimer): void {
    this.#latest.set(this.#nameOf(timer.host, timer.key), { timer, skippedMs: this.skippedMs });
  }

  holds(timer: OwnTimer, resume: () => void): boolean {
    const isHeld = this.#isClosed(timer);
    if (isHeld) this.#held.set(timer, resume);
    return isHeld;
  }

  /** Those that will come due. */
  get waiting(): readonly OwnTimer[] {
    return [...this.#latest.values()].flatMap(({ timer }) => (timer.leftMs() === null ? [] : [timer]));
  }

  latest(host: number, key: string): OwnTimer | undefined {
    return this.#latest.get(this.#nameOf(host, key))?.timer;
  }

  /** How much time its loop has not seen. */
  missedMs(host: number, key: string): number {
    return this.skippedMs - (this.#latest.get(this.#nameOf(host, key))?.skippedMs ?? this.skippedMs);
  }

  /** 0: it is due, or it will never be. */
  leftMs(host: number, key: string): number {
    const timer = this.latest(host, key);
    return timer === undefined || this.#held.has(timer) ? 0 : Math.max(0, timer.leftMs() ?? 0);
  }

  /** Finds the loops of keys whose lines may be wrong. A key ends with its number on its line. */
  findInexact(keys: readonly string[]): void {
    const linesOf = (key: string): string => key.slice(0, key.lastIndexOf(' '));
    const present = new Set([...this.#latest.values()].map(({ timer }) => timer.key));
    const others = [...new Set(this.waiting.map(({ key }) => key))].filter((key) => !keys.includes(key));
    for (const key of keys.filter((known) => !present.has(known) && !this.#renamed.has(known))) {
      const nth = Number(key.slice(linesOf(key).length));
      const found = others.filter((other) => mayStandFor(linesOf(key), linesOf(other)))[nth - 1];
      if (found !== undefined) this.#renamed.set(key, found);
    }
  }

  /** From now on, only the loops with these keys are held. */
  close(keys: readonly string[]): void {
    this.#closed = new Set(keys.map((key) => this.#renamed.get(key) ?? key));
    this.#resume();
  }

  /** Lets one loop run on one host, until `closeAgain`. */
  open(host: number, key: string): void {
    this.#open = this.#nameOf(host, key);
    this.#resume();
  }

  closeAgain(): void {
    this.#open = '';
  }

  #nameOf(host: number, key: string): string {
    return `${host} ${this.#renamed.get(key) ?? key}`;
  }

  #isClosed({ host, key }: OwnTimer): boolean {
    return this.#closed.has(key) && this.#nameOf(host, key) !== this.#open;
  }

  #resume(): void {
    for (const [timer, resume] of this.#held) {
      if (this.#isClosed(timer)) continue;
      this.#held.delete(timer);
      resume();
    }
  }
}
