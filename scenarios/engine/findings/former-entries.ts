/**
 * Decides what the known findings of release 0.5.0 cover. There, two mistakes could share a fingerprint. So
 * such an entry covers only the finding that its repro shows.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { Identity } from '../../../reports/result/tally.ts';
import { describeSources } from '../campaign/campaign.ts';
import { replayRun, type Replayed } from '../campaign/replay-run.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import { sourceOf, type ScenarioDescription } from '../project/scenario-ref.ts';
import { openRepro } from '../replay/open-repro.ts';
import { refOf } from '../replay/repro-file.ts';
import { violationOf } from '../replay/shrunk-repro.ts';
import { formerCoverOf } from '../sources/former-identity.ts';
import { identityOf, idOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { stateAfter } from './apply-known.ts';
import { FINGERPRINT_FORMAT, type KnownFinding } from './known-file.ts';
import { knownReproPath } from './known-names.ts';

export interface Known {
  readonly entry: KnownFinding;
  /** A finding that matches one of these is the known one. */
  readonly covers: readonly string[];
  /** Only for an entry of 0.5.0: what its repro has shown. `lost`: it matches as in that release. */
  readonly repro?: { readonly state: 'fails' | 'gone' } | { readonly state: 'lost'; readonly why: string };
}

interface Replaying {
  readonly watchdogMs: number;
  readonly acquire: AcquireWorker;
  readonly stop: AbortSignal;
  /** They go before the files that the repros name. */
  readonly scenarios?: readonly ScenarioDescription[];
  readonly onReplay?: (number: number, of: number) => void;
}

export async function coversOf(
  entries: readonly KnownFinding[],
  replaying: Replaying,
): Promise<readonly Known[]> {
  const former = entries.filter(({ fingerprintFormat }) => fingerprintFormat !== FINGERPRINT_FORMAT);
  const all: Known[] = [];
  for (const entry of entries) {
    const isFormer = former.includes(entry);
    if (isFormer) replaying.onReplay?.(former.indexOf(entry) + 1, former.length);
    all.push(isFormer ? await byRepro(entry, replaying) : { entry, covers: entry.fingerprints });
  }
  return all;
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
    const replayed = await replayRun(
      { ref: { ...scenario.ref, ignore: [] }, seed: repro.seed, repro, watchdogMs },
      acquire,
    );
    const { property, rule, subject } = repro.violation;
    const former = formerCoverOf(entry.fingerprints);
    const again = replayed.result.findings
      .filter((one) => one.property === property && (rule === undefined || one.rule === rule))
      .map((one) => identityIn(replayed, one, scenario))
      // A trial has only its own finding. Another run may reach a second one, once its own is fixed.
      .find(({ matches }) => subject !== undefined || matches.some((one) => former.includes(one)));
    if (again !== undefined) return { entry, covers: again.fingerprints, repro: { state: 'fails' } };
    return stateAfter(replayed.result, repro) === 'gone'
      ? { entry, covers: [], repro: { state: 'gone' } }
      : lost('does not reach its finding');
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
