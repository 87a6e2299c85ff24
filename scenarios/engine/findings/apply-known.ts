/** Sets the known findings of a campaign aside. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { kindOfViolation } from '../../../properties/finding.ts';
import { wideEntriesOf, type WideEntry } from '../../../reports/migrations/wide-entries.ts';
import {
  fingerprintsOf,
  isAmong,
  newFindingsOf,
  type ListedFailure,
} from '../../../reports/result/findings.ts';
import {
  type CampaignTally,
  type ListedViolation,
  type UnseenFinding,
} from '../../../reports/result/tally.ts';
import { defined } from '../../../core/assert.ts';
import type { KnownFinding } from './known-file.ts';
import { knownReproPath } from '../project/known-names.ts';
import { remove, writeWhole } from '../input/whole-file.ts';
import { treatmentOf } from '../../../reports/layer.ts';

/** @returns the known findings that no run has shown */
export function setKnownAside<
  Covering extends { readonly entry: KnownFinding; readonly covers: readonly string[] },
>(campaign: CampaignTally, known: readonly Covering[]): readonly Covering[] {
  const accepted = known.flatMap(({ covers }) => covers);
  const seen = newFindingsOf(campaign).filter((finding) => isAmong(finding, accepted));
  const kinds = new Set(seen.flatMap((finding) => finding.kinds));
  const entries = known.map(({ entry }) => entry);
  const toSplit = wideEntriesAmong(entries, seen).flatMap(({ causes }) => causes);
  const ownRepros = new Map(toSplit.map((finding) => [finding, keptAside(finding.kind.example.repro)]));
  for (const tally of campaign.scenarios) {
    const own = tally.kinds.filter((kind) => kinds.has(kind));
    if (own.length === 0) continue;
    const names = new Set(own.map(({ example }) => kindOfViolation(example.finding)));
    const isKnown = (one: ListedViolation): boolean => names.has(kindOfViolation(one));
    removeRepros(tally.violations, isKnown);
    tally.known = own;
    tally.kinds = tally.kinds.filter((kind) => !kinds.has(kind));
    tally.violations = tally.violations.filter((one) => !isKnown(one));
  }
  for (const finding of seen) {
    const covering = known.find(({ covers }) => isAmong(finding, covers));
    const path = knownReproPath(defined(covering, 'an entry covers each accepted finding').entry);
    const repro = ownRepros.get(finding) ?? (existsSync(path) ? path : null);
    for (const kind of finding.kinds) kind.example = { ...kind.example, repro };
  }
  return known.filter(({ covers }) => !seen.some((finding) => isAmong(finding, covers)));
}

/** The entries that stand for several of these findings of causes. */
export function wideEntriesAmong(
  entries: readonly KnownFinding[],
  findings: readonly ListedFailure[],
): readonly WideEntry<KnownFinding, ListedFailure>[] {
  const named = findings
    .filter(({ finding }) => treatmentOf(finding).row !== undefined)
    .map((cause) => ({
      cause,
      scenario: cause.scenario.about.name,
      fingerprints: fingerprintsOf(cause),
      matches: cause.kinds.flatMap(({ identity }) => identity?.matches ?? []),
    }));
  return wideEntriesOf(entries, named);
}

/** `accept` needs a repro of each cause to split an entry. @returns the path of the copy */
function keptAside(repro: string | null): string | null {
  if (repro === null || !existsSync(repro)) return null;
  const folder = posix.join(dirname(repro), 'known');
  writeWhole(folder, basename(repro), readFileSync(repro, 'utf8'));
  return posix.join(folder, basename(repro));
}

/** Scripts replay the repros that a run leaves, and would fail for those of known findings. */
function removeRepros(all: readonly ListedViolation[], isKnown: (one: ListedViolation) => boolean): void {
  const needed = new Set(all.filter((one) => !isKnown(one)).map(({ repro }) => repro));
  for (const { repro } of all) if (repro !== null && !needed.has(repro)) remove(repro);
}

export function unseenOf(known: KnownFinding, state: UnseenFinding['state']): UnseenFinding {
  const { check, message, place, fingerprints } = known;
  return { fingerprint: fingerprints[0], check, message, place, state };
}
