import type { Finding } from '../../../properties/finding.ts';
import { silently } from './console-lines.ts';
import { isolated } from './leak-detector.ts';
import type { Run } from './system-runtime.ts';
import { whatLedTo, type LedTo } from './what-led-to.ts';
import { kindOf } from '../author/system-kind.ts';

/** Repeats a run of any kind of system, and returns what led to its finding. */
export function explainFinding(run: Run, finding: Finding): LedTo {
  const runtime = kindOf(run.scenario.system).runtime;
  return silently(() => runtime?.explain(run, finding) ?? isolated(() => whatLedTo(run, finding)));
}
