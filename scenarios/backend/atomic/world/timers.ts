/** Knows the timers that programs have set by themselves, and keeps chosen ones from running. */
import type { OwnTimer, TimerWatch } from '../../../../sim/steering.ts';

const nameOf = (host: number, key: string): string => `${host} ${key}`;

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

  set(timer: OwnTimer): void {
    this.#latest.set(nameOf(timer.host, timer.key), { timer, skippedMs: this.skippedMs });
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
    return this.#latest.get(nameOf(host, key))?.timer;
  }

  /** How much time its loop has not seen. */
  missedMs(host: number, key: string): number {
    return this.skippedMs - (this.#latest.get(nameOf(host, key))?.skippedMs ?? this.skippedMs);
  }

  /** 0: it is due, or it will never be. */
  leftMs(host: number, key: string): number {
    const timer = this.latest(host, key);
    return timer === undefined || this.#held.has(timer) ? 0 : Math.max(0, timer.leftMs() ?? 0);
  }

  /** From now on, only the loops with these keys are held. */
  close(keys: readonly string[]): void {
    this.#closed = new Set(keys);
    this.#resume();
  }

  /** Lets one loop run on one host, until `closeAgain`. */
  open(host: number, key: string): void {
    this.#open = nameOf(host, key);
    this.#resume();
  }

  closeAgain(): void {
    this.#open = '';
  }

  #isClosed({ host, key }: OwnTimer): boolean {
    return this.#closed.has(key) && nameOf(host, key) !== this.#open;
  }

  #resume(): void {
    for (const [timer, resume] of this.#held) {
      if (this.#isClosed(timer)) continue;
      this.#held.delete(timer);
      resume();
    }
  }
}
