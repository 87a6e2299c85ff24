/** The repro of a shrunk run, and what reports tell of it. */
import { basename } from 'node:path';
import { hostName, hostsOf, type RunHosts } from '../../../properties/run/hosts.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { withoutPlan, type ExplainedViolation } from '../../../reports/result/tally.ts';
import type { Explained } from '../../../reports/timeline/explanation.ts';
import { preciseDuration } from '../../../reports/words/figures.ts';
import type { ShrunkFrom } from '../../../reports/words/shrunk-words.ts';
import { defined } from '../../../core/assert.ts';
import type { Decision } from '../../../sim/plan.ts';
import { seedEpoch } from '../author/draw-plan.ts';
import { withDecisions } from '../author/plan-parts.ts';
import { writeWhole } from '../input/whole-file.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { makeRepro, reproName, reproText } from './repro-file.ts';
import type { Pinned } from './repro-fit.ts';

/** A smaller run that shows the violation of another one. */
export interface ShrunkRun {
  readonly smallest: { readonly run: Pinned } & Pick<ShrunkFrom, 'before' | 'after' | 'otherSeed'>;
  readonly result: SeedResult;
  readonly isSmallest: boolean;
  /** The results of experiments on this run. */
  readonly explained?: Explained | undefined;
  /** How often it shows the violation with other seeds; missing if the search was stopped before. */
  readonly otherSeeds?: { readonly runs: number; readonly violated: number };
}

/** Where the violation was found: its seed and its repro file. */
export type FoundIn = Pick<ShrunkFrom, 'seed' | 'repro'> & {
  /** Counts the findings that share this repro, from 1, so that each shrunk run gets its own file. */
  readonly nth?: number;
};

export function shrunkFrom({ smallest, isSmallest }: ShrunkRun, { seed, repro }: FoundIn): ShrunkFrom {
  const { before, after, run, otherSeed } = smallest;
  const { absent = [], ...hosts } = run.plan.world;
  const without = absent.map((host) => hostName(host, hosts));
  const messages = run.decisions.map((decision) => decisionWords(decision, hosts));
  return {
    seed,
    repro,
    before,
    after,
    isSmallest,
    ...(without.length > 0 && { without }),
    ...(messages.length > 0 && { messages }),
    ...(otherSeed !== undefined && otherSeed.seed !== seed && { otherSeed }),
  };
}

function decisionWords({ link, drop, copies = 1, delayUs = 0 }: Decision, hosts: RunHosts): string {
  const [from, to] = link.split('>').map((host) => hostName(Number(host), hosts));
  const fate = drop === true ? 'is lost' : copies > 1 ? 'is copied' : `takes ${preciseDuration(delayUs)}`;
  return `a message from ${from} to ${to} ${fate}`;
}

export function shrunkRepro(ref: ScenarioRef, shrunk: ShrunkRun, found: FoundIn): Repro {
  const { smallest, result, otherSeeds, explained } = shrunk;
  const { plan, decisions } = smallest.run;
  const repro = makeRepro(ref, result, withDecisions(plan, decisions), seedEpoch, true);
  // JSON leaves out what is undefined.
  const more = { shrunkFrom: shrunkFrom(shrunk, found), otherSeeds, explained };
  return JSON.parse(JSON.stringify({ ...repro, ...more })) as Repro;
}

/**
 * Writes it beside the repro of the whole run: `crash-during-fsync-2.shrunk.json`.
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeShrunkRepro(folder: string, repro: Repro, found: FoundIn): string {
  const whole = found.repro === null ? reproName(repro.scenario.name, found.seed) : basename(found.repro);
  const { nth = 1 } = found;
  const name = whole.replace(/\.json$/, nth === 1 ? '.shrunk.json' : `.${nth}.shrunk.json`);
  return writeWhole(folder, name, reproText(repro));
}

export function shrunkViolation(
  reported: Pick<ExplainedViolation, 'scenario' | 'file' | 'test'>,
  shrunk: ShrunkRun,
  found: FoundIn,
  repro: string | null,
): ExplainedViolation {
  const { scenario, file, test } = reported;
  return {
    ...violationOf(shrunk.result, shrunk.smallest.run.plan.world),
    ...shrunk.explained,
    scenario,
    repro,
    file,
    test,
    shrunkFrom: shrunkFrom(shrunk, found),
  };
}

/** Collects what a run itself tells of a violation. The timeline is that of the first one. */
export function violationOf(
  result: SeedResult,
  run: RunHosts,
  finding = defined(result.findings[0], 'the run has a violation'),
): Omit<ExplainedViolation, 'repro' | 'file'> {
  const { scenario, seed, findings, inForce, lastEvents, isolation, explanation, secondRun } = result;
  const { timeline } = result;
  const reported = {
    scenario,
    seed,
    ...hostsOf(run),
    finding,
    inForce,
    lastEvents,
    secondRun: secondRun && withoutPlan(secondRun),
  };
  return finding === findings[0] ? { ...reported, timeline, isolation, explanation } : reported;
}
