/**
 * The instants at which something happened on a host. A request has several: it is sent, taken, and its
 * answer arrives. Experiments move a fault or a call past them, and conditions name them.
 */
import { bySubprocess } from '../../core/text/subprocess.ts';
import { hostName } from '../../properties/run/hosts.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { fileAndLine } from '../timeline/step.ts';
import { ellipsized } from '../../core/text/cut-apart.ts';
import { inOrderOfRun, loopMin, timeless, type Line } from './log/line.ts';
import { saysNothing } from './program-timeline.ts';
import { requestWords } from './request-words.ts';
import type { Letters } from './steps.ts';

export interface Moment {
  /** The same in all runs of an experiment. */
  readonly id: string;
  readonly line: Line;
  readonly phase: 'sent' | 'begun' | 'done' | 'heard';
  readonly seq: number;
  readonly at: number;
  readonly order: number;
  readonly host: number | null;
  /** The moment is one round of many with the same words, as in polling. */
  readonly isInLoop: boolean;
  /** The name of the host: `worker`. Null if the moment has no host. */
  readonly subject: string | null;
  /** The rest of the clause: `sent XACK jobs 7`. */
  readonly action: string;
}

const wordsMax = 70;

/** Lists the moments in the order of the run. The moments of final checks are left out. */
export function momentsOf(record: RunRecord, log: readonly Line[]): readonly Moment[] {
  const wordsOf = (line: Line): string => `${line.strand?.key} ${line.host} ${timeless(line)}`;
  const counts = new Map<string, number>();
  for (const line of log) counts.set(wordsOf(line), (counts.get(wordsOf(line)) ?? 0) + 1);
  return log
    .filter(
      (line) =>
        !saysNothing(line) &&
        line.kind !== 'check' &&
        line.kind !== 'detail' &&
        line.strand?.kind !== 'check',
    )
    .flatMap((line) =>
      momentsIn(record, line).map((one) => ({ ...one, isInLoop: counts.get(wordsOf(line))! >= loopMin })),
    )
    .sort(inOrderOfRun);
}

type Placed = Omit<Moment, 'isInLoop'>;

function momentsIn(record: RunRecord, line: Line): readonly Placed[] {
  const { id, seq, at, order, host, request, kind, fault } = line;
  const subject = host === null ? null : hostName(host, record);
  const subprocess = host === null ? undefined : line.subprocess;
  const done = (action: string): Placed => ({
    id,
    line,
    phase: 'done',
    seq,
    at,
    order,
    host,
    subject,
    action: bySubprocess(subprocess, action),
  });
  if (request === undefined || request.facts.kind === 'file')
    return [done(fault?.action ?? ellipsized(line.text.replace(/\. [A-Z].*/, ''), wordsMax))];
  const words = ellipsized(requestWords(request, wordsMax), 1.5 * wordsMax);
  if (kind === 'answer') return [done(`answered ${words}`)];
  const ofAsker = (phase: 'sent' | 'heard', did: string): readonly Placed[] => {
    const step = request[phase];
    if (step < 0) return [];
    const when = {
      seq: record.steps.seq[step]!,
      at: record.steps.at[step]!,
      order: phase === 'sent' ? -2 : -3,
    };
    const asker = { host: request.asker, subject: hostName(request.asker, record) };
    const action = bySubprocess(request.askerSubprocess, did);
    return [{ id: `${id} ${phase}`, line, phase, ...when, ...asker, action }];
  };
  const { step = request.taken, observed = request.observed } = request.stopped ?? {};
  const begun: Placed = {
    ...done(`began ${words}`),
    id: `${id} begun`,
    phase: 'begun',
    seq: record.steps.seq[step]!,
    at: record.steps.at[step]!,
    order: observed - 0.5,
  };
  return [
    ...ofAsker('sent', `sent ${words}`),
    ...(request.facts.readsThenWrites === true ? [begun] : []),
    done(
      `${request.facts.kind === 'http' ? 'got' : seq > record.steps.seq[request.taken]! ? 'answered' : 'ran'} ${words}`,
    ),
    ...ofAsker('heard', `got the response to ${words}`),
  ];
}

/** `cache ran GET stock:7 for call B (shop.ts:13)` */
export function formatMoment(
  { subject, action, line: { strand, place, within } }: Moment,
  letters: Letters,
): string {
  const clause = subject === null ? action : `${subject} ${action}`;
  const letter = letters.get(strand?.key ?? '');
  const owner = strand?.kind === 'timer' ? 'timer run' : 'call';
  const where = place === undefined ? within : fileAndLine(place);
  return `${clause}${letter === undefined ? '' : ` for ${owner} ${letter}`}${where === undefined ? '' : ` (${where})`}`;
}
