/** Marks what a run must treat differently in the plan of an earlier release. */
import { namesTypeScript } from '../../../properties/data/former-lines.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { likenessOf } from '../run/same-violation.ts';

export function hasFormerLines({ version }: Repro): boolean {
  return /^0\.[0-6]\./.test(version);
}

/** Up to 0.9, a violation that followed from a lost folder was reported under its own name. */
export function isBeforeLostFolders({ version }: Repro): boolean {
  return /^0\.[0-9]\./.test(version);
}

/** Up to 0.10, the default disk of programs could lose a synced file whose folder was not synced. */
export function hadStrictDisk({ version, plan }: Repro): boolean {
  return /^0\.([0-9]|10)\./.test(version) && plan.world.disk['reordersNames'] !== true;
}

export function markedPlanOf(repro: Repro): Repro['plan'] {
  const plan = withMarkedLines(repro);
  return isBeforeLostFolders(repro) ? { ...plan, hasNoLostFolder: true } : plan;
}

/** Marks the parts that may name a wrong line, so that a run finds them. */
function withMarkedLines(repro: Repro): Repro['plan'] {
  if (!hasFormerLines(repro)) return repro.plan;
  const plan = structuredClone(repro.plan);
  if (plan.seeks !== undefined && plan.seeks.past.length > 0)
    plan.seeks['like'] = likenessOf(repro.violation);
  const trial = plan.trials?.['trial'] as { case?: { [field: string]: unknown } } | undefined;
  if (trial?.case !== undefined && namesTypeScript(trial.case['heldTimers']))
    trial.case['hasFormerLines'] = true;
  for (const work of plan.clients.flatMap(({ afterwards }) => afterwards?.baseline?.background ?? []))
    if (work.kind === 'timer' && namesTypeScript(work.place)) work['hasFormerLine'] = true;
  return plan;
}
