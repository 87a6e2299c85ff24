/** Locks with an owner: each operation belongs to a client, and only the owner may release. */
import type { Operation } from '../../../history.ts';
import type { AnswerKind, Clues } from '../../history-rules.ts';
import type { Model } from '../../model.ts';
import { keyOf, wellFormed, withOperations, type Keyed } from '../keyed.ts';

/** The client that asks. Default: the process of the operation. */
export interface Owned extends Keyed {
  readonly client?: string | number;
}

/**
 * Builds the model of a lock that has an owner.
 * @param demand what is wrong with an operation; `null` if nothing is
 */
export function ownedLock<Op extends Owned & { readonly f: string }>(
  name: string,
  demand: (op: Op) => string | null = demandClient,
): Pick<Model<unknown, Op, unknown>, 'name' | 'key' | 'operationKinds' | 'handles' | 'prepare' | 'readOnly'> {
  const { operationKinds, handles } = withOperations({ acquire: 'attempt', release: 'attempt' });
  return {
    name,
    key: keyOf,
    operationKinds,
    handles,
    prepare: (operations) => withClients(wellFormed({ name, handles }, operations, demand), handles),
    readOnly: (_op, value) => value === false,
  };
}

/** Excludes leases, semaphores, and the lock of this package, whose model needs the length of sessions. */
export function isPlainLock(clues: Clues): boolean {
  return !clues.has('lock') && !clues.has('leaseUs') && !clues.has('permits');
}

/** Whether a plain lock answers only whether it did what was asked, or nothing. */
export function answersWhether(clues: Clues): boolean {
  const isMore = (answer: AnswerKind): boolean => answer !== 'null' && answer !== 'boolean';
  return isPlainLock(clues) && !clues.answered('acquire', isMore) && !clues.answered('release', isMore);
}

/** The operations, each with its client. Default: the process of the operation. */
export function withClients(
  operations: readonly Operation[],
  handles: (op: never) => boolean,
): readonly Operation[] {
  const isNamed = (o: Operation): boolean =>
    handles(o.op as never) === false || (o.op as Owned).client !== undefined;
  if (operations.every(isNamed)) return operations;
  return operations.map((o) => (isNamed(o) ? o : { ...o, op: { ...(o.op as Owned), client: o.process } }));
}

/**
 * The client that asks; the number 1 and the string "1" are different clients. @throws Error if the operation
 * names no client and `prepare` added none
 */
export function clientOf(op: Owned): string | number {
  if (op.client === undefined) {
    throw new Error(
      'invariant broken: an operation on a lock that is owned was not prepared, and names no client.',
    );
  }
  return op.client;
}

/** The problem with the client of an operation; `null` if there is none. */
export function demandClient({ client }: Owned): string | null {
  return client === undefined || typeof client === 'string' || typeof client === 'number'
    ? null
    : 'A client is a string or a number.';
}

/** A client as readable text: a number as it is, a string in quotes. */
export function nameOfClient(client: string | number): string {
  return typeof client === 'number' ? String(client) : JSON.stringify(client);
}
