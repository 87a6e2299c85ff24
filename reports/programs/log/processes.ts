/** Finds the processes that take part in each entry of a log. */
import { processName } from '../../../core/text/subprocess.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { startsOf, subprocessIn } from '../../../properties/run/processes.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Draft, Line } from './line.ts';

export function processesOf(record: RunRecord): (entry: Draft) => Pick<Line, 'subprocess' | 'processes'> {
  const startsUntil = startsOf(record);
  const idOf = (host: number | null | undefined, seq: number, subprocess: string | undefined): string =>
    host == null ? '' : `${host}.${startsUntil(host, seq)}.${subprocess ?? ''}`;
  return (entry) => {
    const { kind, host, peer, peerSubprocess, seq, request } = entry;
    // A crash or a restart happens to the host, whichever process it ends.
    if (kind === 'fault' || kind === 'host') return { processes: `${host}` };
    const subprocess = entry.subprocess ?? observerOf(record, entry);
    const peerSeq = record.steps.seq[request?.sent ?? -1] ?? seq;
    return {
      ...(subprocess !== undefined && { subprocess }),
      processes: `${idOf(host, seq, subprocess)} ${idOf(peer, peerSeq, peerSubprocess)}`,
    };
  };
}

function observerOf({ observations, steps }: RunRecord, { order, host }: Draft): string | undefined {
  const observed = observations[order];
  if (observed === undefined || steps.host[observed.step] !== host) return undefined;
  return subprocessIn(observed.observation);
}

/** `worker-2`, or `worker-2 (pid 201)` if a child process has sent the request. */
export function askerName(record: RunRecord, { asker, askerSubprocess }: Request): string {
  return processName(hostName(asker, record), askerSubprocess);
}
