/** The lines that `npm run mutants` prints. */
import type { Outcome } from './job.ts';
import type { Mutant } from './mutant.ts';

function inOneLine(code: string): string {
  const line = code.replace(/\s+/g, ' ');
  return line.length > 100 ? `${line.slice(0, 99)}…` : line;
}

export function formatMutant({ file, start, original, replacement }: Mutant): string {
  return `${file}:${start.line + 1}:${start.column + 1}  ${inOneLine(original)}  →  ${inOneLine(replacement)}`;
}

function formatSurvival({ passed, changed }: Outcome): string {
  if (passed === 0) return 'never reached: no run executes the mutated code.';
  return `masked: ${passed} runs executed the mutated code, and it changed the trace of ${changed}.`;
}

export function formatOutcome(outcome: Outcome): string {
  const { ending, run } = outcome;
  const time = `${outcome.cpuSeconds.toFixed(1)} CPU s`;
  const where = run === null ? 'while the core was loaded' : `in ${run.scenario}, seed ${run.seed}`;
  switch (ending.kind) {
    case 'violated':
      return `caught after ${time} by ${ending.property} ${where}`;
    case 'endless':
      return `caught after ${time} by an endless loop ${where}`;
    case 'crashed':
      return `caught after ${time} by a crash ${where}: ${inOneLine(ending.reason)}`;
    default:
      return `SURVIVED ${time}, ${formatSurvival(outcome)}`;
  }
}
