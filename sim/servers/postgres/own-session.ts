/** A session of the simulator itself. It runs at once, and no time passes for the host. */
import type { Surroundings } from './processes/clock.ts';
import { noWorld } from './processes/clock.ts';
import type { Cluster, Kernel } from './processes/kernel.ts';
import { DEFAULT_NAME } from './processes/login.ts';
import { Signal } from './processes/process.ts';
import { copyFailure, messagesOf, query, startMessage } from './protocol.ts';

/** This id is below the ids of the clients' backends, and does not change them. */
export const OWN_PID = 41;

export type Query = (text: string) => Uint8Array;

/** @param at the time of its host */
export function inOwnSession<T>(
  kernel: Kernel,
  cluster: Cluster,
  { database = DEFAULT_NAME, at = noWorld }: { readonly database?: string; readonly at?: Surroundings },
  work: (run: Query) => T,
): T {
  const names = { user: DEFAULT_NAME, database };
  const backend = kernel.connect(cluster, OWN_PID, names);
  backend.isTrusted = true;
  let { wallMs, monotonicMs } = at;
  const exchange = (message: Uint8Array | null): Buffer => {
    if (message === null) backend.isHungUp = true;
    else backend.input.push(message);
    const answer: Buffer[] = [];
    while (cluster.processes.has(OWN_PID)) {
      // This session must not use up the random numbers of the host.
      const { bytes, wait, timeoutMs } = kernel.run(cluster, backend, { ...noWorld, wallMs, monotonicMs });
      answer.push(bytes);
      if (wait?.kind === 'client') break;
      // No other process runs meanwhile.
      if (wait?.kind === 'lock' || timeoutMs === Infinity) backend.signals.push(Signal.cancel);
      else [wallMs, monotonicMs] = [wallMs + timeoutMs, monotonicMs + timeoutMs];
    }
    return Buffer.concat(answer);
  };
  const greeting = exchange(startMessage(names));
  try {
    return work((text) => {
      if (backend.wait === null) return greeting;
      const answer = exchange(query(text));
      const wantsRows = messagesOf(answer).at(-1)?.type === 'G';
      return wantsRows ? Buffer.concat([answer, exchange(copyFailure('there are no rows to copy'))]) : answer;
    });
  } finally {
    if (!kernel.isBroken) exchange(null);
  }
}
