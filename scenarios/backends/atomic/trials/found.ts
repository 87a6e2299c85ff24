/** Turns a confirmed failure of a race test into a violation or a warning, unless it is accepted. */
import { keyOfMistake, type Described } from '../../../../properties/backends/atomic/findings.ts';
import { withEditLine } from '../../../../properties/programs/edit-line.ts';
import type { Finding, Warning } from '../../../../properties/finding.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import type { Settings } from '../plan/options.ts';
import { ID } from '../plan/task.ts';
import { requestsIn, type PlannedCall, type Request, type Trial } from '../plan/trial.ts';
import type { Verdict } from '../search/kind.ts';
import { editsNeeded } from './needed-edits.ts';
import { withoutSecrets } from './secrets.ts';
import { withTrialDetail } from '../../../../properties/backends/details.ts';
import { detailOf } from '../../../../properties/finding.ts';

/** Adds a finding to the result of its run: as a violation, or as a warning, unless it is accepted. */
export function withFound(
  result: SeedResult,
  { described, isHarmful }: Extract<Verdict, { state: 'found' }>,
  trial: Trial,
  settings: Settings,
  walk: readonly PlannedCall[],
): SeedResult {
  const { name, violation } = described;
  const { data } = violation.mistake;
  if (settings.exceptsFinding(name, data)) return result;
  const toAccept = optionLine('except', data.length === 0 ? name : `${name}: ${data.join(', ')}`);
  const requests = requestsIn(trial.case.parties);
  const callers = requests.flatMap(({ route, call }) => [route, call]);
  const finding = withEditNote(
    withEditLine(findingOf(described, result, requests), editsNeeded(walk, trial.case)),
  );
  if (isHarmful || settings.isRule([name, ...callers])) {
    const acceptLine = `To accept it: ${toAccept}`;
    const details = [...(finding.details ?? []), acceptLine];
    return { ...result, findings: [withTrialDetail({ ...finding, details }, { acceptLine })] };
  }
  const warning: Warning = {
    finding,
    subject: keyOfMistake(violation.mistake),
    toRule: optionLine('rule', name),
    toSilence: toAccept,
  };
  return { ...result, warnings: [warning] };
}

export function optionLine(option: 'except' | 'rule', text: string): string {
  return `atomicCalls({ ${option}: ['${text.replaceAll(/['\\]/g, '\\$&')}'] })`;
}

function findingOf(
  { violation }: Described,
  { virtualUs, events }: SeedResult,
  requests: readonly Request[],
): Finding {
  const evidence = firstOfEach(violation.evidence ?? [], (piece) => JSON.stringify(piece));
  const nodes = [...new Set(evidence.map(({ node }) => node))].sort((a, b) => a - b);
  const { message, detail, details } = violation;
  const shown = withoutSecrets(
    { message, evidence, ...(detail && { detail }), ...(details && { details }) },
    requests,
  );
  return {
    ...violation,
    ...shown,
    property: ID,
    at: evidence.at(-1)?.at ?? virtualUs,
    seq: events,
    nodes,
  };
}

/** The whole report of a trial takes the place of the details, so it needs that line, too. */
function withEditNote(finding: Finding): Finding {
  const trial = detailOf(finding, 'trial')?.trial;
  if (trial === undefined || finding.editLine === undefined) return finding;
  return withTrialDetail(finding, { trial: { ...trial, notes: [...trial.notes, finding.editLine] } });
}
