/** Prints a line for each new finding of programs as soon as it is confirmed. */
import type { FoundViolation } from '../../engine/campaign/campaign-options.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioDescription } from '../../engine/project/scenario-ref.ts';
import { identityOf } from '../../engine/sources/identity.ts';
import { SourceFiles } from '../../engine/sources/source-files.ts';
import { formatNewFinding } from '../../../reports/terminal/short/finding-list.ts';

export class LiveFindings {
  readonly #outlet: Outlet;
  readonly #scenarios: readonly ScenarioDescription[];
  readonly #hasKnown: boolean;
  /** The fingerprints of the known findings, and of those that are printed. */
  readonly #seen: Set<string>;

  constructor(
    outlet: Outlet,
    scenarios: readonly ScenarioDescription[],
    known: ReadonlySet<string> = new Set(),
  ) {
    this.#outlet = outlet;
    this.#scenarios = scenarios;
    this.#hasKnown = known.size > 0;
    this.#seen = new Set(known);
  }

  /** @param hasTimeline false: only its timeline may show that it is known or printed already */
  add(scenario: number, run: FoundViolation, hasTimeline: boolean): void {
    const description = this.#scenarios[scenario];
    const needsTimeline =
      this.#hasKnown || run.finding.racing !== undefined || run.finding.rule === 'server-error';
    if (description?.ofPrograms !== true || (needsTimeline && !hasTimeline)) return;
    const { places, fingerprints, matches } = identityOf(run, new SourceFiles(description.folders));
    const isSeen = matches.some((one) => this.#seen.has(one));
    for (const one of fingerprints) this.#seen.add(one);
    if (!isSeen) this.#outlet.say([formatNewFinding({ ...run, places }, this.#outlet.style)]);
  }
}
