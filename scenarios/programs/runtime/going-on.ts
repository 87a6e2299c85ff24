/** Lets a run go on past its findings: to list all of them, or to reach the one of its repro. */
import { FINAL_CHECK_BEGAN } from '../../../core/final-check.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Handlers } from '../../../properties/property.ts';
import { harmOf } from '../../../reports/result/harm.ts';
import type { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { idOf } from '../../engine/sources/identity.ts';
import { isAlike, sourcesOf, withId } from '../../engine/run/same-violation.ts';
import type { Seeks } from './seeking-plan.ts';
import type { OwnRun, SeedResult } from '../types.ts';

/** The result of a run that ends at a finding differs from that of the whole run in these fields. */
export type Ending = Pick<
  SeedResult,
  'hash' | 'checkpoints' | 'events' | 'virtualUs' | 'resolutions' | 'inForce'
>;

/** The rules of a final check that gets no response. */
const NO_RESPONSE = ['could-not-run', 'no-end'];
const HANGS = ['calls-end', 'calls-recover'];

/** Whether the runs of this scenario's campaigns go on past their findings. */
export function goesOn({ properties }: Scenario): boolean {
  return properties.some((property) => property.goesOn === true);
}

/**
 * @param onPast hears the findings that the run goes past
 * @returns whether a run with this plan goes past a finding
 */
export function seeking(
  scenario: Scenario,
  { property, past, like }: Seeks,
  onPast: (finding: Finding) => void,
): (finding: Finding) => boolean {
  return (finding) => {
    const { name, system } = scenario;
    const goesPast =
      finding.property !== property ||
      past.includes(idOf(name, finding, sourcesOf(system))) ||
      (like !== undefined && !isAlike(finding, like));
    if (goesPast) onPast(finding);
    return goesPast;
  };
}

/** Keeps the first finding of each kind, and what a run that ended there would have come to. */
export class AllFindings {
  readonly findings: Finding[] = [];
  /** The final checks that could not run after another finding. */
  readonly unchecked: string[] = [];
  /** One for each finding whose event has ended. */
  readonly #endings: Ending[] = [];
  readonly #scenario: Scenario;
  readonly #endingAt: (finding: Finding) => Ending;
  #isInFinalChecks = false;
  /** After a hang, or a crash during a final check, it is nothing new that the check gets no response. */
  #isBlocked = false;

  /** @param endingAt called when the event of the finding has ended */
  constructor(scenario: Scenario, endingAt: (finding: Finding) => Ending) {
    this.#scenario = scenario;
    this.#endingAt = endingAt;
  }

  readonly on: Handlers = { [FINAL_CHECK_BEGAN]: () => void (this.#isInFinalChecks = true) };

  readonly add = (found: Finding): true => {
    const finding = withId(this.#scenario, found);
    if (this.#isBlocked && NO_RESPONSE.includes(found.rule ?? '')) this.unchecked.push(found.property);
    else if (!this.findings.some(({ id }) => id === finding.id)) this.findings.push(finding);
    this.#isBlocked ||=
      HANGS.includes(found.property) || (this.#isInFinalChecks && harmOf(found) === 'crash');
    return true;
  };

  /** Call it between events, and at the end. */
  readonly look = (): void => {
    while (this.#endings.length < this.findings.length)
      this.#endings.push(this.#endingAt(this.findings[this.#endings.length]!));
  };

  /** For each finding of the result, the plan that ends at it. */
  runsOf(plan: ScenarioPlan, result: SeedResult): readonly OwnRun[] {
    return result.findings.map((finding, i) => {
      const { property } = finding;
      const others = result.findings.filter((one) => one !== finding && one.property === property);
      return {
        plan: { ...plan, seeks: { property, past: others.map(({ id }) => id!) } },
        result: { ...result, ...this.#endings[i]!, findings: [finding] },
      };
    });
  }
}

export function endingOf(world: World, inForce: Ending['inForce']): Ending {
  const { hash, events, nowUs: virtualUs } = world;
  // The world goes on, and adds to its lists.
  const lists = structuredClone({ checkpoints: world.checkpoints, resolutions: world.resolutions, inForce });
  return { hash, events, virtualUs, ...lists };
}
