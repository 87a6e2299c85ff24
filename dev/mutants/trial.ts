/** Tries mutants, each in a process of its own, because a mutant may use up the memory or never return. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { formatOutcome } from './format.ts';
import type { Ending, HuntMessage, Job, Outcome } from './job.ts';
import type { Mutant } from './mutant.ts';
import { bundleWith } from './mutations.ts';
import { runsThatReach, type Run, type Surveyed } from './reaching-runs.ts';

/** The signals by which V8 ends a process whose memory is used up. */
const abortSignals: readonly unknown[] = ['SIGABRT', 'SIGTRAP', 'SIGILL'];

async function outcomeOf(job: Job): Promise<Outcome> {
  const child = fork('dist/dev/mutants/trial-main.js', {
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const changes: boolean[] = [];
  let ending = null as Ending | null;
  let run: Run | null = null;
  let cpuSeconds = 0;
  child.on('message', (told: { readonly message: HuntMessage; readonly cpuSeconds: number }) => {
    const { message } = told;
    if (ending !== null || message.kind === 'alive') return;
    cpuSeconds = told.cpuSeconds;
    if (message.kind === 'started') run = message;
    else if (message.kind === 'passed') changes.push(message.hasChanged);
    else {
      ending = message;
      child.kill('SIGKILL');
    }
  });
  child.send(job);
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  if (ending === null && !abortSignals.includes(signal))
    throw new Error(
      `The process of a trial ended with ${signal ?? `exit code ${code}`}, and gave no verdict.`,
    );
  ending ??= { kind: 'crashed', reason: `Node ended with ${signal}` };
  return { ending, cpuSeconds, run, passed: changes.length, changed: changes.filter(Boolean).length };
}

/**
 * Runs the first seeds of every scenario on the core as it is, to learn which runs reach each mutant.
 * @throws Error if a run fails, because its violation would be blamed on the mutants
 */
export async function survey(
  mutants: readonly Mutant[],
  seeds: number,
): Promise<ReadonlyMap<Mutant, readonly Surveyed[]>> {
  const { code, switches } = await bundleWith(mutants);
  const outcome = await outcomeOf({ code, cpuSecondsMax: Number.MAX_VALUE, task: { kind: 'survey', seeds } });
  const { ending } = outcome;
  if (ending.kind !== 'surveyed')
    throw new Error(`The catalogue fails without any mutant, so mend that first: ${formatOutcome(outcome)}.`);
  return new Map(mutants.map((mutant, i) => [mutant, runsThatReach(ending.surveyed, switches[i] ?? '')]));
}

/** Repeats these runs with one mutant, until it is caught or the CPU time is used up. */
export async function tryMutant(
  mutant: Mutant,
  runs: readonly Surveyed[],
  cpuSecondsMax: number,
): Promise<Outcome> {
  const { code, switches } = await bundleWith([mutant]);
  return outcomeOf({ code, cpuSecondsMax, task: { kind: 'hunt', switchedOn: switches[0] ?? '', runs } });
}
