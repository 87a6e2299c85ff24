/** Prints a line for each new finding as soon as it is confirmed. */
import { kindOfViolation } from '../../../properties/finding.ts';
import type { FoundViolation } from '../../engine/campaign/campaign-options.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioDescription } from '../../engine/project/scenario-ref.ts';
import { identityOf } from '../../engine/sources/identity.ts';
import { SourceFiles } from '../../engine/sources/source-files.ts';
import { formatFoundIn, formatNewFinding } from '../../../reports/terminal/short/finding-list.ts';
import { treatmentOf } from '../../../reports/layer.ts';

export class LiveFindings {
  /** How many findings of programs it has printed. */
  printed = 0;
  readonly #outlet: Outlet;
  readonly #scenarios: readonly ScenarioDescription[];
  readonly #hasKnown: boolean;
  /**
   * The fingerprints of the known findings, and of those that are printed; of protocols, their rules.
   */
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
    if (description?.traits?.hasFindingIds !== true) return this.#addOfProtocol(run, hasTimeline);
    const needsTimeline =
      this.#hasKnown || treatmentOf(run.finding).needsTimeline || run.finding.rule === 'server-error';
    if (needsTimeline && !hasTimeline) return;
    const { places, fingerprints, matches } = identityOf(run, new SourceFiles(description.folders));
    const isSeen = matches.some((one) => this.#seen.has(one));
    for (const one of fingerprints) this.#seen.add(one);
    if (isSeen) return;
    this.printed += 1;
    this.#outlet.say([formatNewFinding({ ...run, places }, this.#outlet.style)]);
  }

  /**
   * Scenarios that take turns all end late, so their own lines come late, too. One bug may fail in dozens of
   * them, so each rule gets one line. Only the end of the campaign tells whether a finding is known.
   */
  #addOfProtocol({ scenario, seed, finding }: FoundViolation, hasTimeline: boolean): void {
    if (this.#scenarios.length === 1 || this.#hasKnown || !hasTimeline || seed === undefined) return;
    const kind = kindOfViolation({ property: finding.property, rule: finding.rule });
    if (!this.#seen.has(kind)) this.#outlet.say([formatFoundIn(scenario, seed, finding, this.#outlet.style)]);
    this.#seen.add(kind);
  }
}
