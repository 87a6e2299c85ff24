/** Progress of a campaign: a line that is redrawn on a terminal, a plain line a minute elsewhere. */
import { formatProgress, formatProgressPlainly } from '../../reports/terminal/terminal.ts';
import type { Outlet } from '../engine/output/outlet.ts';

const redrawEveryMs = 200;
const plainEveryMs = 60_000;

export class Progress {
  readonly #outlet: Outlet;
  readonly #names: readonly string[];
  readonly #perScenario: number;
  readonly #timeLimitMs: number;
  readonly #done: number[];
  readonly #timer: NodeJS.Timeout;
  readonly #began = performance.now();
  #violations = 0;

  constructor(outlet: Outlet, names: readonly string[], perScenario: number, timeLimitMs = Infinity) {
    this.#timeLimitMs = timeLimitMs;
    this.#outlet = outlet;
    this.#names = names;
    this.#perScenario = perScenario;
    this.#done = names.map(() => 0);
    this.#timer = setInterval(() => this.#show(), outlet.live ? redrawEveryMs : plainEveryMs);
  }

  seedDone(scenario: number, violated: boolean): void {
    this.#done[scenario] = (this.#done[scenario] ?? 0) + 1;
    if (violated) this.#violations += 1;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#outlet.redraw('');
  }

  #show(): void {
    const elapsedMs = performance.now() - this.#began;
    const runs = this.#done.reduce((total, done) => total + done, 0);
    const at = this.#done.findIndex((done) => done < this.#perScenario);
    if (at < 0) return;
    const planned = this.#perScenario * this.#names.length;
    const leftMs = Math.min(((planned - runs) * elapsedMs) / runs, this.#timeLimitMs - elapsedMs);
    const common = {
      scenario: this.#names[at] ?? '',
      pace: runs === 0 ? null : { seedsPerMinute: (runs * 60_000) / elapsedMs, leftMs },
      violations: this.#violations,
    };
    if (this.#outlet.live)
      this.#outlet.redraw(
        formatProgress({ ...common, done: this.#done[at] ?? 0, planned: this.#perScenario }),
      );
    else this.#outlet.say([formatProgressPlainly({ ...common, runs, planned })]);
  }
}
