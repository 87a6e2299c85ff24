/** Tells the processes of a host apart: its starts, and the child processes and threads of each. */
import type { Observation } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import type { OfSubprocess } from '../../core/text/subprocess.ts';
import { addAt } from '../map-entries.ts';
import type { RunRecord } from './run-record.ts';

/** Names the child process or thread that has made an observation: `pid 201`. */
export function subprocessIn(observation: Observation): string | undefined {
  return (observation as OfSubprocess).subprocess;
}

/** @returns a function that numbers the process which runs a host's service at the event `seq` */
export function startsOf({ observations, steps }: RunRecord): (host: number, seq: number) => number {
  const byHost = new Map<number, number[]>();
  for (const { step, observation } of observations) {
    if (observation.kind === 'started') addAt(byHost, steps.host[step]!, steps.seq[step]!);
    // A program that ends by itself is started again without a new boot of its host.
    if (observation.kind === 'exited') addAt(byHost, steps.host[step]!, steps.seq[step]! + 1);
  }
  return (host, seq) => {
    const starts = byHost.get(host) ?? [];
    return countWhile(starts.length, (i) => starts[i]! <= seq);
  };
}
