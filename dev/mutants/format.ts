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

function formatSurvival({ turns }: Outcome): string {
  const runs = turns.reduce((sum, { seeds }) => sum + seeds, 0);
  const reaching = turns.filter(({ reaches }) => reaches).length;
  const differing = turns.filter(({ differs }) => differs).length;
  const ran = `${runs} runs of ${turns.length} scenarios`;
  if (reaching === 0) return `${ran}. No scenario reached the mutated code.`;
  return `${ran}. ${reaching} reached the mutated code, and in ${differing} it changed the trace of seed 1.`;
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
