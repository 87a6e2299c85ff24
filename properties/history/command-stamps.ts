/** A command of a user's machine gets its time and random numbers from the log. A model needs them, too. */
import type { ObservationOf, Outcome } from '../../core/observe.ts';

type Ran = ObservationOf<'commandRan'>;

interface Recorded {
  op: unknown;
  place: number;
  readonly outcome: Outcome;
}

/**
 * Adds a `stamp` to each command that has run.
 * @param operations in the order of their invocations
 * @param commands by their log index
 */
export function stampCommands(operations: readonly Recorded[], commands: ReadonlyMap<number, Ran>): void {
  const unclaimed = new Map(commands);
  const claim = (operation: Recorded, { index, timeMs, seed, token }: Ran): void => {
    operation.op = { ...(operation.op as object), stamp: { timeMs, seed, token } };
    operation.place = index;
    unclaimed.delete(index);
  };
  const asked = operations.filter(({ op }) => (op as { readonly f?: unknown } | null)?.f === 'command');
  for (const operation of asked) {
    const ran = unclaimed.get(operation.place);
    if (operation.outcome === 'ok' && ran !== undefined) claim(operation, ran);
  }
  // Of equal calls without a response, the earliest can have taken effect wherever a later one can.
  for (const operation of asked.filter(({ outcome }) => outcome === 'info')) {
    const { name, args } = operation.op as { readonly name: string; readonly args?: unknown };
    const json = JSON.stringify(args);
    const ran = [...unclaimed.values()].find((one) => one.name === name && one.args === json);
    if (ran !== undefined) claim(operation, ran);
  }
}
