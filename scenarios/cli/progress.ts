/**
 * Progress of a campaign: a line that is redrawn on a terminal, a plain line a minute elsewhere. A log also
 * gets one line when a phase first begins.
 */
import { formatActivity, formatDeath, formatOperations } from '../../reports/terminal/status-lines.ts';
import { formatProgress, formatProgressPlainly } from '../../reports/terminal/terminal.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import { type ScenarioDescription } from '../engine/project/scenario-ref.ts';
import type { Status } from '../engine/run/phases.ts';

const redrawEveryMs = 200;
const plainEveryMs = 60_000;

export class Progress {
  readonly #outlet: Outlet;
  readonly #names: readonly string[];
  /** Infinity: it is not known yet. */
  #perScenario: number;
  readonly #timeLimitMs: number;
  readonly #done: number[];
  readonly #timer: NodeJS.Timeout;
  readonly #began = performance.now();
  #violations = 0;
  #findings = 0;
  /** A seed of programs may take ten times as long as the one before it, so the rate predicts nothing. */
  readonly #hasLongRuns: boolean;
  /** The latest activity of any worker. */
  #activity: string | null = null;
  /** The keys of the lines that are printed only once. */
  readonly #said = new Set<string>();

  constructor(
    outlet: Outlet,
    scenarios: readonly Pick<ScenarioDescription, 'name' | 'traits'>[],
    perScenario: number,
    timeLimitMs = Infinity,
  ) {
    this.#timeLimitMs = timeLimitMs;
    this.#outlet = outlet;
    this.#names = scenarios.map(({ name }) => name);
    this.#hasLongRuns = scenarios.some(({ traits }) => traits.isLarge);
    this.#perScenario = perScenario;
    this.#done = scenarios.map(() => 0);
    this.#timer = setInterval(() => this.#show(), outlet.live ? redrawEveryMs : plainEveryMs);
  }

  seedDone(scenario: number, violated: boolean): void {
    this.#done[scenario] = (this.#done[scenario] ?? 0) + 1;
    if (violated) this.#violations += 1;
  }

  /** One seed may make several findings, and reports them while it is still running. */
  setFindings(printed: number): void {
    this.#findings = printed;
  }

  setSeeds(perScenario: number): void {
    this.#perScenario = perScenario;
  }

  hear(scenario: number, status: Status): void {
    const whose = this.#names.length === 1 ? '' : `${this.#names[scenario]}: `;
    if (status.type === 'operations') {
      this.#sayOnce(`${scenario} operations`, formatOperations(status, whose));
      return;
    }
    if (status.type === 'death') {
      this.#sayOnce(`${scenario} death`, formatDeath(status, whose));
      return;
    }
    const { phase, what } = status;
    this.#activity = whose + formatActivity(status);
    // Each step of these two may take long. The other phases come again with each seed.
    const key = `${scenario} ${phase} ${phase === 'set up' || phase === 'learn' ? what : ''}`;
    if (!this.#outlet.live) this.#sayOnce(key, [`  … ${whose}${formatActivity({ phase, what })}`]);
  }

  #sayOnce(key: string, lines: readonly string[]): void {
    if (!this.#said.has(key)) this.#outlet.say(lines);
    this.#said.add(key);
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
    const estimateMs = this.#hasLongRuns ? Infinity : ((planned - runs) * elapsedMs) / runs;
    const leftMs = Math.min(estimateMs, this.#timeLimitMs - elapsedMs);
    // Scenarios without programs take turns, so they have one bar together.
    const takeTurns = !this.#hasLongRuns && this.#names.length > 1;
    const common = {
      scenario: takeTurns ? `${this.#names.length} scenarios in turn` : (this.#names[at] ?? ''),
      pace: runs === 0 ? null : { seedsPerMinute: (runs * 60_000) / elapsedMs, leftMs },
      violations: Math.max(this.#violations, this.#findings),
      activity: this.#activity,
    };
    const bar = takeTurns
      ? { done: runs, planned }
      : { done: this.#done[at] ?? 0, planned: this.#perScenario };
    if (this.#outlet.live) this.#outlet.redraw(formatProgress({ ...common, ...bar }));
    else this.#outlet.say([formatProgressPlainly({ ...common, runs, planned })]);
  }
}
