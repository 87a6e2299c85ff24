/** A session of the simulator itself. It runs at once, and no time passes for the host. */
import type { Surroundings } from './processes/clock.ts';
import { noWorld } from './processes/clock.ts';
import type { Cluster, Kernel } from './processes/kernel.ts';
import { DEFAULT_NAME } from './processes/login.ts';
import { Signal } from './processes/process.ts';
import { copyFailure, copyRows, messagesOf, query, startMessage } from './protocol.ts';

/** This id is below the ids of the clients' backends, and does not change them. Inner sessions count down. */
export const OWN_PID = 41;

/** @param rows for `COPY … FROM STDIN` */
export type Query = (text: string, rows?: string) => Uint8Array;
export type InDatabase = <T>(database: string, work: (run: Query) => T) => T;

interface Options {
  readonly database?: string;
  /** The time of its host. */
  readonly at?: Surroundings;
  /** It must not use up the random numbers of the host. Without its own, it gets a constant. */
  readonly below?: Surroundings['below'];
}

export function inOwnSession<T>(
  kernel: Kernel,
  cluster: Cluster,
  { database = DEFAULT_NAME, at = noWorld, below = noWorld.below }: Options,
  work: (run: Query) => T,
): T {
  const names = { user: DEFAULT_NAME, database };
  let pid = OWN_PID;
  while (cluster.processes.has(pid)) pid -= 1;
  const backend = kernel.connect(cluster, pid, names);
  backend.isTrusted = true;
  let { wallMs, monotonicMs } = at;
  const exchange = (message: Uint8Array | null): Buffer => {
    if (message === null) backend.isHungUp = true;
    else backend.input.push(message);
    const answer: Buffer[] = [];
    while (cluster.processes.has(pid)) {
      const { bytes, wait, timeoutMs } = kernel.run(cluster, backend, { below, wallMs, monotonicMs });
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
    return work((text, rows) => {
      if (backend.wait === null) return greeting;
      const answer = exchange(query(text));
      const wantsRows = messagesOf(answer).at(-1)?.type === 'G';
      if (!wantsRows) return answer;
      const end = rows === undefined ? copyFailure('there are no rows to copy') : copyRows(rows);
      return Buffer.concat([answer, exchange(end)]);
    });
  } finally {
    if (!kernel.isBroken) exchange(null);
  }
}
