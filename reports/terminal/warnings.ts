/** Warnings as text. They stand apart from violations, and say how to make them a rule or silence them. */
import type { Warning } from '../../properties/finding.ts';
import { ignoredFor, type WarningKind } from '../result/warnings.ts';
import type { ExplainedViolation, ScenarioTally } from '../result/tally.ts';
import { replayCommand } from '../words/commands.ts';
import { counted, exact, label } from '../words/figures.ts';
import type { Style } from '../words/style.ts';
import { formatBody } from './why.ts';

/** Each kind of warning of a scenario, with an empty line after it. */
export function formatWarnings(tally: ScenarioTally, style: Style): string[] {
  return (tally.warnings ?? []).flatMap((kind) => [...formatWarningKind(kind, tally, style), '']);
}

/** @param code as in `formatBody` */
export function formatWarningKind(
  kind: WarningKind,
  tally: ScenarioTally,
  style: Style,
  code: readonly string[] = [],
): string[] {
  const { name: scenario, file, test } = tally.about;
  const run = {
    ...kind,
    ignore: ignoredFor(kind, tally.counters),
    scenario,
    file,
    test,
    repro: null,
    inForce: [],
    lastEvents: [],
  };
  // A warning of `atomicCalls()` comes from a run of its own. As a rule, it gets a repro.
  if (kind.finding.subject !== undefined) return formatWarning(kind, run, style, [], code);
  return formatWarning(
    kind,
    run,
    style,
    [
      `${label('seen in')}${exact(kind.seeds)} of ${counted(tally.seeds, 'seed')}`,
      `${label('Timeline:')}${replayCommand(run)}`,
    ],
    code,
  );
}

/** @param run the run that shows it, with its timeline if there is one */
export function formatWarning(
  { finding, toRule, toSilence }: Warning,
  run: ExplainedViolation,
  style: Style,
  more: readonly string[] = [],
  code: readonly string[] = [],
): string[] {
  const head = `${style.warn('?')} ${style.strong(`warning: ${finding.property}`)} — ${run.scenario}, seed ${run.seed}`;
  const next = [...more, `${label('To enforce:')}${toRule}`, `${label('To silence:')}${toSilence}`];
  return [head, ...formatBody(run, [], next, code)];
}
