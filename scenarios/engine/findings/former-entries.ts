/**
 * Decides what known findings of earlier releases cover. In 0.5.0, two mistakes could share a fingerprint,
 * and up to 0.6.0 a fingerprint could come from a wrong line. So such an entry covers what its repro shows.
 */
import { existsSync } from 'node:fs';
import { namesTypeScript } from '../../../properties/data/former-lines.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Identity } from '../../../reports/result/tally.ts';
import { describeSources } from '../campaign/describe-sources.ts';
import { replayRun, type Replayed } from '../campaign/replay-run.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import { sourceOf, type ScenarioDescription } from '../project/scenario-ref.ts';
import { hasFormerLines, isBeforeLostFolders } from '../replay/former-plan.ts';
import { openRepro } from '../replay/open-repro.ts';
import { refOf } from '../replay/repro-file.ts';
import { violationOf } from '../replay/shrunk-repro.ts';
import { likenessOf } from '../run/same-violation.ts';
import { formerCoverOf } from '../sources/former-identity.ts';
import { asConsequences, identityOf, idOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import type { KnownFinding } from './known-file.ts';
import { knownReproPath, releaseOf } from '../project/known-names.ts';

export interface Known {
  readonly entry: KnownFinding;
  /** A finding that matches one of these is the known one. */
  readonly covers: readonly string[];
  /** Only for such an entry, if its repro still fails: the fingerprints that `accept` gives it. */
  readonly upgrade?: readonly string[];
  /** Only for such an entry: what its repro has shown. `lost`: it matches as in 0.5.0. */
  readonly repro?: { readonly state: 'fails' } | { readonly state: 'lost'; readonly why: string };
}

interface Replaying {
  readonly watchdogMs: number;
  readonly acquire: AcquireWorker;
  readonly stop: AbortSignal;
  /** They go before the files that the repros name. */
  readonly scenarios?: readonly ScenarioDescription[];
  readonly onReplay?: (number: number, of: number, release: string) => void;
}

export async function coversOf(
  entries: readonly KnownFinding[],
  replaying: Replaying,
): Promise<readonly Known[]> {
  const former = entries.filter((entry) => releaseOf(entry) === '0.5' || mayHaveWrongLine(entry));
  const all: Known[] = [];
  for (const entry of entries) {
    const isFormer = former.includes(entry);
    if (isFormer) replaying.onReplay?.(former.indexOf(entry) + 1, former.length, releaseOf(entry));
    const shown = isFormer ? await byRepro(entry, replaying) : undefined;
    const known =
      shown !== undefined && releaseOf(entry) === '0.5' ? shown : withOwnFingerprints(entry, shown);
    const asLostFolder = mayBeLostFolder(entry) ? asConsequences(known.covers) : [];
    const upgrade = known.repro?.state === 'fails' && { upgrade: known.covers };
    all.push({ ...known, covers: [...known.covers, ...asLostFolder], ...upgrade });
  }
  return all;
}

/** Only the repro of an entry tells whether its release could name a lost folder. Without one, assume not. */
function mayBeLostFolder(entry: KnownFinding): boolean {
  try {
    return isBeforeLostFolders(openRepro(knownReproPath(entry)));
  } catch (error) {
    if (error instanceof InputError) return true;
    throw error;
  }
}

/** Lines were wrong in TypeScript, and stayed in a package if that sent a request later. */
function mayHaveWrongLine(entry: KnownFinding): boolean {
  if (entry['upgraded'] !== undefined) return false;
  try {
    const repro = openRepro(knownReproPath(entry));
    const { violation } = repro;
    const isInPackage = (place: unknown): boolean =>
      typeof place === 'string' && /:\d+$/.test(place) && !existsSync(place.replace(/:\d+$/, ''));
    const places = [entry.place, violation['earlierPlace']];
    return hasFormerLines(repro) && (namesTypeScript([places, violation]) || places.some(isInPackage));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

function withOwnFingerprints(entry: KnownFinding, shown: Known | undefined): Known {
  if (shown?.repro?.state !== 'fails') return { entry, covers: entry.fingerprints };
  return { ...shown, covers: [...new Set([...shown.covers, ...entry.fingerprints])] };
}

async function byRepro(
  entry: KnownFinding,
  { watchdogMs, acquire, stop, scenarios = [] }: Replaying,
): Promise<Known> {
  const lost = (why: string): Known => ({
    entry,
    covers: formerCoverOf(entry.fingerprints),
    repro: { state: 'lost', why },
  });
  if (stop.aborted) return lost('was not replayed');
  try {
    const repro = openRepro(knownReproPath(entry));
    const isNamed = ({ name }: ScenarioDescription): boolean => name === entry.scenario;
    const scenario =
      scenarios.find(isNamed) ??
      (await describeSources([sourceOf(refOf(repro, null))], acquire, watchdogMs)).find(isNamed);
    if (scenario === undefined) return lost('names a scenario that is gone');
    const ref = { ...scenario.ref, ignore: [] };
    const replayed = await replayRun({ ref, seed: repro.seed, repro, watchdogMs }, acquire);
    const { property, rule, subject } = repro.violation;
    const former = formerCoverOf(entry.fingerprints);
    const isAlike = (one: Finding): boolean => likenessOf(one) === likenessOf(repro.violation);
    const isOwn = (one: Finding, { matches }: Identity): boolean => {
      if (releaseOf(entry) === '0.6') return isAlike(one);
      // A trial has only its own finding. Another run may reach a second one, once its own is fixed.
      if (subject !== undefined || matches.some((match) => former.includes(match))) return true;
      return namesTypeScript(entry.place) && isAlike(one);
    };
    const [again] = replayed.result.findings
      .filter((one) => one.property === property && (rule === undefined || one.rule === rule))
      .flatMap((one) => [identityIn(replayed, one, scenario)].filter((identity) => isOwn(one, identity)));
    if (again !== undefined) return { entry, covers: again.fingerprints, repro: { state: 'fails' } };
    // It comes from an earlier epoch, so a replay that passes proves no fix.
    return lost('does not reach its finding');
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return lost(`cannot run (${error.message.replace(/\.$/, '')})`);
  }
}

/** The identity that a campaign gives a finding of a replay. */
export function identityIn(
  replayed: Replayed,
  found: Finding,
  { name, folders, ofPrograms }: Pick<ScenarioDescription, 'name' | 'folders' | 'ofPrograms'>,
): Identity {
  const sources = new SourceFiles(folders);
  // In a campaign, each finding of programs has an id. Only then is it also known by its line.
  const finding = ofPrograms ? { ...found, id: found.id ?? idOf(name, found, sources) } : found;
  return identityOf({ ...violationOf(replayed.result, replayed, found), finding }, sources);
}

/** One for each entry that matches as in 0.5.0. */
export function warningsAbout(known: readonly Known[]): readonly string[] {
  return known.flatMap(({ entry, repro }) =>
    repro?.state === 'lost'
      ? [
          `The known finding ${entry.place || entry.check} is from Stormglass 0.5, and its repro ${knownReproPath(entry)} ${repro.why}. So it matches as it did there, and may hide other findings. Delete its entry, run, and accept it again.`,
        ]
      : [],
  );
}
