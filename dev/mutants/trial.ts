/** Tries mutants, each in a process of its own, because a mutant may use up the memory or never return. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { formatOutcome } from './format.ts';
import type { Ending, HuntMessage, Job, Outcome, Run } from './job.ts';
import { familyOf, type Mutant } from './mutant.ts';
import { bundleWith } from './mutations.ts';
import { turnsFor, type Surveyed, type Turn } from './turns.ts';

/** The signals by which V8 ends a process whose memory is used up. */
const abortSignals: readonly unknown[] = ['SIGABRT', 'SIGTRAP', 'SIGILL'];

async function outcomeOf(job: Job): Promise<Outcome> {
  const child = fork('dist/dev/mutants/trial-main.js', {
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const turns = new Map<string, Turn>();
  let ending = null as Ending | null;
  let run: Run | null = null;
  let cpuSeconds = 0;
  child.on('message', (told: { readonly message: HuntMessage; readonly cpuSeconds: number }) => {
    const { message } = told;
    if (ending !== null || message.kind === 'alive') return;
    cpuSeconds = told.cpuSeconds;
    if (message.kind === 'started') run = message;
    else if (message.kind === 'passed') turns.set(message.turn.scenario, message.turn);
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
  return { ending, cpuSeconds, run, turns: [...turns.values()] };
}

/** @throws Error if a run fails, because its violation would be blamed on the mutants */
async function runUnmutated(code: string, only?: Run): Promise<readonly Surveyed[]> {
  const outcome = await outcomeOf({ code, cpuSecondsMax: Number.MAX_VALUE, task: { kind: 'survey', only } });
  if (outcome.ending.kind === 'surveyed') return outcome.ending.surveyed;
  throw new Error(`The catalogue fails without any mutant, so mend that first: ${formatOutcome(outcome)}.`);
}

/** Runs seed 1 of every scenario on the core as it is, to learn which scenarios reach each mutant. */
export async function survey(mutants: readonly Mutant[]): Promise<ReadonlyMap<Mutant, Turn[]>> {
  const { code, switches } = await bundleWith(mutants);
  const surveyed = await runUnmutated(code);
  return new Map(
    mutants.map((mutant, i) => [mutant, turnsFor(surveyed, switches[i] ?? '', familyOf(mutant))]),
  );
}

/** Runs the catalogue on one mutant, until it is caught or the CPU time is used up. */
export async function tryMutant(mutant: Mutant, turns: Turn[], cpuSecondsMax: number): Promise<Outcome> {
  const { code, switches } = await bundleWith([mutant]);
  const task = { kind: 'hunt', switchedOn: switches[0] ?? '', turns } as const;
  const outcome = await outcomeOf({ code, cpuSecondsMax, task });
  const { ending, run } = outcome;
  // The survey has shown only that seed 1 passes without the mutant.
  if (ending.kind !== 'survived' && run !== null && run.seed > 1) await runUnmutated(code, run);
  return outcome;
}
