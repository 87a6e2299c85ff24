/** Makes and writes repro files. `open-repro.ts` reads them. */
import { hash } from 'node:crypto';
import { resolve } from 'node:path';
import { canonicalJson } from '../../../properties/history/linearizability/models/json-value.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { reproSchemaVersion } from '../../../reports/result/schema-versions.ts';
import { plainJson } from '../../../reports/words/visible-text.ts';
import { buildIdentity, digestOfBuild, digestsOfParts } from '../project/build-identity.ts';
import { digestOfEnvironment } from '../project/named-environment.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { shownPath } from '../input/shown-path.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { writeWhole } from '../input/whole-file.ts';
import { maskForStoring, restored } from '../secrets/stored.ts';
import { digestsOfSecrets, warnOfChangedSecrets, warnOfMissingSecret } from './repro-secrets.ts';
import type { Pinned } from './repro-fit.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { storedFinding } from '../../../reports/result/stored-finding.ts';

type Digests = Pick<Repro, 'digest' | 'parts' | 'environment'>;

/** Digests by scenario file, each computed only once. */
const known = new Map<string | null, Digests>();

/** Digests of the code that a scenario runs on, of its parts, and of the variables that it names. */
export function digestsOf(ref: ScenarioRef): Digests {
  const file = ref.from === 'file' ? ref.file : null;
  const digests = known.get(file) ?? {
    digest: digestOfBuild(file),
    parts: digestsOfParts(file),
    environment: file === null ? undefined : digestOfEnvironment(file),
  };
  known.set(file, digests);
  return digests;
}

export function digestOf(ref: ScenarioRef): string {
  return digestsOf(ref).digest;
}

/** Makes the repro of a run from its first finding. */
export function makeRepro(
  ref: ScenarioRef,
  result: SeedResult,
  plan: ScenarioPlan,
  seedEpoch: number,
  ended: boolean,
): Repro {
  const [violation] = result.findings;
  if (violation === undefined) throw new Error(`seed ${result.seed} of ${ref.name} violated nothing`);
  const { world, clients, stages, groups, habits, atEnd, ignore, seeks, trials, harmlessRefusals } = plan;
  const stored = { world, clients, stages, groups, habits, atEnd, ignore, seeks, trials, harmlessRefusals };
  const { data, masks } = maskForStoring({
    configuration: plan.configuration ?? null,
    plan: stored,
  });
  const repro = {
    schema: reproSchemaVersion,
    ...buildIdentity(),
    seedEpoch,
    scenario: { name: ref.name, from: ref.from, file: portablePath(ref), export: ref.exportName },
    configuration: data.configuration,
    seed: result.seed,
    plan: data.plan,
    masks,
    secrets: digestsOfSecrets(),
    decisions: plan.decisions ?? [],
    resolutions: result.resolutions,
    hash: ended ? result.hash : null,
    checkpoints: result.checkpoints,
    event: violation.seq,
    ...digestsOf(ref),
    files: result.files,
    violation: storedFinding(violation),
  };
  // Through JSON, so that the object in memory equals the one read from the file.
  const plain = JSON.parse(JSON.stringify(repro)) as Repro;
  return { ...plain, inputDigest: digestOfInputs(plain) };
}

/** Covers all in a repro that decides its run. A formatter may change the order of keys. */
function digestOfInputs({ seed, configuration, plan, decisions, resolutions }: Repro): string {
  return hash('sha256', canonicalJson([seed, configuration, plan, decisions, resolutions])).slice(0, 12);
}

/** Whether somebody has changed the run of a repro, so that its hash is that of another run. */
export function isEdited(repro: Repro): boolean {
  return repro.inputDigest !== undefined && repro.inputDigest !== digestOfInputs(repro);
}

/**
 * Paths of users' files are relative to the current folder, so that repros can be committed to a repository.
 */
function portablePath(ref: ScenarioRef): string {
  return ref.from === 'file' ? shownPath(ref.file) : ref.file;
}

/** Returns the scenario of a repro; `override` is the value of `--scenario FILE`. */
export function refOf(repro: Repro, override: string | null): ScenarioRef {
  const { name, from, file } = repro.scenario;
  if (override !== null)
    return { from: 'file', name, file: resolve(override), exportName: repro.scenario.export };
  return { from, name, file: from === 'file' ? resolve(file) : file, exportName: repro.scenario.export };
}

/** The parts of a repro that a replay uses. */
export function pinnedOf(repro: Repro): Pinned {
  const masked = { plan: repro.plan, configuration: repro.configuration };
  warnOfChangedSecrets(repro);
  const stored = restored(masked, repro.masks, warnOfMissingSecret);
  const plan = { ...stored.plan, configuration: stored.configuration };
  // The schema has checked it. Extra fields of a scenario's own faults are kept.
  return { plan, decisions: repro.decisions, resolutions: repro.resolutions } as unknown as Pinned;
}

const shortDigest = (text: string): string => hash('sha256', text).slice(0, 6);

/** A file name has at most 255 bytes. The seed and the endings need the rest. */
const stemMax = 190;

/** The name of a scenario as a part of a file name. */
export function fileStem(scenario: string): string {
  const stem = scenario.replaceAll(/[^A-Za-z0-9._-]+/g, '-');
  return stem.length <= stemMax ? stem : `${stem.slice(0, 60)}-${shortDigest(scenario)}`;
}

/** @param subject of the violation. One seed may have a repro for each of several */
export function reproName(scenario: string, seed: number, subject?: string): string {
  const digest = subject === undefined ? '' : `-${shortDigest(subject)}`;
  return `${fileStem(scenario)}-${seed}${digest}.json`;
}

/**
 * Writes a repro completely or not at all. Returns the path relative to the current folder.
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeRepro(folder: string, repro: Repro, subject = repro.violation.subject): string {
  const name = reproName(repro.scenario.name, repro.seed, subject);
  return writeWhole(folder, name, reproText(repro));
}

/** The text of a repro file. Each fault and each operation has one line, so that people can edit them. */
export function reproText(repro: Repro): string {
  return `${inLines(repro)}\n`;
}

/** Only a list of objects, and what contains one, takes several lines. */
function inLines(value: unknown): string {
  if (!isObject(value) || !hasListOfObjects(value)) return plainJson(value);
  if (Array.isArray(value)) return `[\n${value.map(inLines).join(',\n')}\n]`;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{\n${fields.map(([name, field]) => `${plainJson(name)}:${inLines(field)}`).join(',\n')}\n}`;
}

function hasListOfObjects(value: object): boolean {
  const parts = Object.values(value).filter(isObject);
  return Array.isArray(value) ? parts.length > 0 : parts.some(hasListOfObjects);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
