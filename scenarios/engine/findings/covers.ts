/**
 * Decides which findings the entries of the known file cover. Those are the findings with their fingerprints.
 * If an entry's fingerprints are outdated, it also covers the finding that a replay of its repro shows.
 */
import { existsSync } from 'node:fs';
import type { Finding } from '../../../properties/finding.ts';
import { isOutdated } from '../../../reports/migrations/known-entries.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { Identity } from '../../../reports/result/tally.ts';
import { describeSources } from '../campaign/describe-sources.ts';
import { tryOtherSeedsUntil } from '../campaign/other-seeds.ts';
import { replayRun, type Replayed } from '../campaign/replay-run.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import { knownReproPath } from '../project/known-names.ts';
import { sourceOf, type ScenarioDescription } from '../project/scenario-ref.ts';
import { openRepro } from '../replay/open-repro.ts';
import { pinnedOf, refOf } from '../replay/repro-file.ts';
import { violationOf } from '../replay/shrunk-repro.ts';
import { reproWithSeed } from '../replay/with-seed.ts';
import { isAlike } from '../run/same-violation.ts';
import { identityOf, idOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import type { KnownFinding } from './known-file.ts';
import { detailOf } from '../../../properties/finding.ts';

export interface Known {
  readonly entry: KnownFinding;
  /** A finding that matches one of these is the known one. */
  readonly covers: readonly string[];
  /** The entry is outdated, and its repro still fails. `accept` then stores `covers`. */
  readonly isRenewed?: true;
  /** The entry is outdated, and this is why its repro did not help, as the rest of a sentence. */
  readonly whyNotRenewed?: string;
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
  const outdated = entries.filter((entry) => isOutdated(entry, reproOf(entry), existsSync));
  const renewed = new Map<KnownFinding, Known>();
  for (const entry of outdated) {
    replaying.onReplay?.(renewed.size + 1, outdated.length);
    renewed.set(entry, await byRepro(entry, replaying));
  }
  return entries.map((entry) => renewed.get(entry) ?? { entry, covers: entry.fingerprints });
}

function reproOf(entry: KnownFinding): Repro | null {
  try {
    return openRepro(knownReproPath(entry));
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

async function byRepro(
  entry: KnownFinding,
  { watchdogMs, acquire, stop, scenarios = [] }: Replaying,
): Promise<Known> {
  const unchanged = (whyNotRenewed: string): Known => ({ entry, covers: entry.fingerprints, whyNotRenewed });
  if (stop.aborted) return unchanged('was not replayed');
  try {
    const repro = openRepro(knownReproPath(entry));
    const isNamed = ({ name }: ScenarioDescription): boolean => name === entry.scenario;
    const scenario =
      scenarios.find(isNamed) ??
      (await describeSources([sourceOf(refOf(repro, null))], acquire, watchdogMs)).find(isNamed);
    if (scenario === undefined) return unchanged('names a scenario that is gone');
    const ref = { ...scenario.ref, ignore: [] };
    const fingerprintsIn = async (run: Repro): Promise<readonly string[] | undefined> => {
      const what = { ref, seed: run.seed, repro: run, isOtherSeed: run !== repro, watchdogMs };
      const replayed = await replayRun(what, acquire);
      const own = replayed.result.findings.find((finding) => isRecordedIn(repro, finding));
      return own && identityIn(replayed, own, scenario).fingerprints;
    };
    let fingerprints = await fingerprintsIn(repro);
    // A change of Stormglass may only have moved the instant of the bug. No timing decides a trial.
    if (fingerprints === undefined && repro.plan.trials === undefined) {
      const task = { ref, pinned: pinnedOf(repro), found: repro.violation, watchdogMs };
      const { example } = (await tryOtherSeedsUntil(stop, task, acquire)).tried;
      if (example !== null) fingerprints = await fingerprintsIn(reproWithSeed(repro, example));
    }
    if (fingerprints === undefined) return unchanged('does not reach its finding');
    return { entry, covers: [...new Set([...entry.fingerprints, ...fingerprints])], isRenewed: true };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return unchanged(`cannot run (${error.message.replace(/\.$/, '')})`);
  }
}

/** A trial has only its own finding. Another run may reach a second one, once its own is fixed. */
function isRecordedIn({ violation, plan }: Repro, finding: Finding): boolean {
  const { property, rule } = violation;
  const recorded = plan.trials === undefined ? violation : { property, rule };
  return [finding, detailOf(finding, 'lost-folder')?.consequence].some(
    (one) => one !== undefined && isAlike(one, recorded),
  );
}

/** The identity that a campaign gives a finding of a replay. */
export function identityIn(
  replayed: Replayed,
  found: Finding,
  { name, folders, traits }: Pick<ScenarioDescription, 'name' | 'folders' | 'traits'>,
): Identity {
  const sources = new SourceFiles(folders);
  // In a campaign, each finding of programs has an id. Only then is it also known by its line.
  const finding = traits.hasFindingIds ? { ...found, id: found.id ?? idOf(name, found, sources) } : found;
  return identityOf({ ...violationOf(replayed.result, replayed, found), finding }, sources);
}
