/** Refuses the workloads of Jepsen that test the isolation of transactions. No built-in model checks them. */
import { appendsToList } from '../../../properties/history/linearizability/models/transaction-steps.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownName } from './history-input.ts';
import type { LoadedModel } from './load-model.ts';

/** @throws InputError BAD_OPERATION for list-append, WHICH_MODEL for bank */
export function refuseOtherWorkload(file: string, op: unknown, named: LoadedModel | null): void {
  const workload = appendsToList(op) ? 'list-append' : isTransfer(op) ? 'bank' : null;
  if (workload === null || (named !== null && !wouldCheckWrongly(named))) return;
  throw new InputError(
    workload === 'bank' ? 'WHICH_MODEL' : 'BAD_OPERATION',
    `${shownName(file)} is a history of Jepsen's ${workload} workload, which no built-in model can check.`,
    [
      `try: Elle (https://github.com/jepsen-io/elle) checks transactions; elle-cli has --model ${workload}`,
      'try: … --model FILE.ts, with a model of your own',
    ],
  );
}

/** A model of a lock, for example, checks only its own part of a mixed history. */
function wouldCheckWrongly({ model, file }: LoadedModel): boolean {
  return file === null && ['read', 'txn'].some((f) => model.handles?.({ f }) !== false);
}

function isTransfer(op: unknown): boolean {
  const { value } = (op ?? {}) as { readonly value?: unknown };
  return (op as { readonly f?: unknown } | null)?.f === 'transfer' && [op, value].flat().some(hasAmount);
}

const hasAmount = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'amount' in value;
