/** Compares what a watch of all keys reported with what the writers and readers were answered. */
import type { Change, Completion } from '../../core/host/index.ts';
import type { RegisterOperation } from '../../core/machine/registers/registers.ts';

export interface CompletedCall extends Pick<Completion, 'outcome' | 'value' | 'place'> {
  readonly op: RegisterOperation;
}

interface Answer {
  readonly value?: unknown;
  readonly version?: number;
  readonly done?: boolean;
  readonly existed?: boolean;
}

/** The watch began before the first write, and has caught up. @returns its mistakes, in words */
export function mistakesOfWatch(changes: readonly Change[], calls: readonly CompletedCall[]): string[] {
  const reported = new Set(changes.map(showChange));
  const certain = new Set(calls.flatMap(provedBy));
  const open = new Set(calls.filter(({ outcome }) => outcome === 'info').map(({ op }) => showWrite(op)));
  const disordered = changes.filter(({ index }, i) => i > 0 && index <= changes[i - 1]!.index);
  const invented = changes.filter((one) => !certain.has(showChange(one)) && !open.has(showEffect(one)));
  return [
    ...[...certain].filter((change) => !reported.has(change)).map((change) => `missing: ${change}`),
    ...disordered.map((change) => `repeated or out of order: ${showChange(change)}`),
    ...invented.map((change) => `nobody wrote: ${showChange(change)}`),
  ];
}

/** The change that an answer proves. A read proves the write that it saw. */
function provedBy({ op, outcome, value, place }: CompletedCall): string[] {
  if (outcome !== 'ok') return [];
  const answer = value as Answer;
  if (op.f === 'delete') return answer.existed === true ? [`${place} ${showWrite(op)}`] : [];
  const wrote = op.f === 'put' || (op.f === 'cas' && answer.done === true);
  return answer.version === 0 ? [] : [`${answer.version} put ${op.key} ${wrote ? op.value : answer.value}`];
}

function showWrite(op: RegisterOperation): string {
  return 'value' in op ? `put ${op.key} ${op.value}` : `${op.f} ${op.key}`;
}

function showEffect(change: Change): string {
  if (change.type === 'put') return `put ${change.key} ${change.value}`;
  return change.type === 'delete' ? `delete ${change.key}` : change.type;
}

function showChange(change: Change): string {
  return `${change.index} ${showEffect(change)}`;
}
