/** Turns the verdict of a fresh run into a violation or a warning. */
import { keyOfMistake, type Described } from '../../../../properties/atomic/findings.ts';
import { withEditLine } from '../../../../properties/data/edit-line.ts';
import type { Finding, Suspicion } from '../../../../properties/finding.ts';
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import { kindOf } from '../kinds/index.ts';
import type { Settings } from '../plan/options.ts';
import { ID } from '../plan/task.ts';
import type { PlannedCall, Trial } from '../plan/trial.ts';
import type { Verdict } from '../search/kind.ts';
import { editsNeeded } from './needed-edits.ts';

/** Adds a finding to the result of its run: as a violation, or as a warning. */
export function withFound(
  result: SeedResult,
  { described, isHarmful }: Extract<Verdict, { state: 'found' }>,
  trial: Trial,
  settings: Settings,
  walk: readonly PlannedCall[],
): SeedResult {
  const line = (option: string): string =>
    `atomicCalls({ ${option}: ['${described.name.replaceAll(/['\\]/g, '\\$&')}'] })`;
  const finding = withEditLine(findingOf(described, result), editsNeeded(walk, trial.case));
  if (isHarmful || settings.isRule([described.name, ...kindOf(trial).namesOf(trial)]))
    return {
      ...result,
      findings: [{ ...finding, details: [...(finding.details ?? []), `To accept it: ${line('except')}`] }],
    };
  const warning: Suspicion = {
    finding,
    subject: keyOfMistake(described.violation.mistake),
    toRule: line('rule'),
    toSilence: line('except'),
  };
  return { ...result, suspicions: [warning] };
}

function findingOf({ violation }: Described, { virtualUs, events }: SeedResult): Finding {
  const evidence = [...new Map((violation.evidence ?? []).map((one) => [JSON.stringify(one), one])).values()];
  const nodes = [...new Set(evidence.map(({ node }) => node))].sort((a, b) => a - b);
  return { ...violation, property: ID, at: evidence.at(-1)?.at ?? virtualUs, seq: events, nodes, evidence };
}
