/** Pages of planted bugs: real runs that violate a property, for tests of what the page tells and draws. */
import { expect } from 'vitest';
import type { RunAbout, RunPage } from '../../../reports/page/run-page.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { isReferredTo } from '../../../properties/finding.ts';
import type { Finding } from '../../../properties/finding.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { bugs } from '../../bugs/all.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';

/** A page with the run that it was made of. */
export interface PlantedPage {
  readonly page: RunPage;
  readonly record: RunRecord;
  readonly finding: Finding;
}

/** Runs a planted bug, from seed `known` on, until the property alone sees it; the page of that run. */
export function plantedPage(property: string, bugId: string, name: string, known: number): PlantedPage {
  const bug = bugs.find((one) => one.id === bugId);
  const scenario = catalogued(name, bug);
  const alone = scenario.properties.filter((one) => one.id === property);
  if (bug === undefined) throw new Error(`no bug ${bugId}`);
  const planted = plant({ ...scenario, properties: alone }, bug);
  for (let seed = known; seed < known + 60; seed += 1) {
    const plan = planted.plan(seed);
    const recorder = recorderOf(planted, plan);
    const result = runSeed(planted, seed, { plan, recorder });
    const [finding] = result.findings;
    if (finding === undefined) continue;
    const record = recorder.record(name, seed, plan.world);
    const page = runPageOf({
      record,
      finding,
      timeline: result.timeline ?? [],
      about: aboutOf(record, result.hash),
      rule: alone[0]?.sentence ?? null,
      linearizability: null,
      whatIf: null,
    });
    return { page, record, finding };
  }
  throw new Error(`${bugId} was not caught`);
}

/**
 * That the evidence of a finding is in the recorded run, and that the page names the host and the operation
 * that the finding names.
 */
export function expectNamed({ page, record, finding }: PlantedPage): void {
  const { steps, observations, servers } = record;
  for (const { at, node, observation: reference } of finding.evidence) {
    if (reference === undefined) continue;
    const found = observations.some(
      ({ step, observation }) =>
        steps.at[step] === at && steps.host[step] === node && isReferredTo(reference, observation),
    );
    expect(found, `${JSON.stringify(reference)} of host ${node} at ${at} µs, of ${servers} servers`).toBe(
      true,
    );
  }
  const last = finding.evidence.at(-1)!;
  expect(page.pair!.observed).toMatchObject({ node: last.node, atUs: last.at });
  const { expected, observed, about = {}, wrongAnswer } = finding;
  if (expected !== undefined) expect(page.pair!.expected.answer).toBe(expected.answer);
  if (observed !== undefined) expect(page.pair!.observed.answer).toBe(observed.answer);
  const operation = wrongAnswer?.operation ?? about.operation;
  const { violating, id } = page.timeline.operations;
  if (operation !== undefined) expect(violating.map((place) => id[place])).toEqual([operation]);
}

/** The facts with which a page identifies its run. */
export function aboutOf(record: RunRecord, hash: string | null): RunAbout {
  const { scenario, seed, servers, hosts, events, untilUs } = record;
  return {
    scenario,
    seed,
    hash,
    servers,
    hosts,
    events,
    untilUs,
    version: '0.1.0',
    commit: 'c10ac99',
    node: '20.19.0',
    failingSeeds: null,
    command: `npx stormglass replay ${scenario} --seed ${seed}`,
    vitestTest: `await expectHolds(scenario, { firstSeed: ${seed}, seeds: 1 });`,
  };
}

/** The page of a run of a scenario of the catalogue, of which nothing is checked. */
export function plainPage(name: string, seed: number): RunPage {
  const catalogue = catalogued(name);
  const plan = catalogue.plan(seed);
  const recorder = recorderOf(catalogue, plan);
  const { hash } = runSeed({ ...catalogue, properties: [] }, seed, { plan, recorder, checkHistory: false });
  const record = recorder.record(name, seed, plan.world);
  const nothing = { finding: null, timeline: [], rule: null, linearizability: null, whatIf: null };
  return runPageOf({ record, about: aboutOf(record, hash), ...nothing });
}
