/**
 * A history as events, in the order in which a recorder would have seen them. Each process is sequential,
 * because the event formats require it. Operations with equal readings are concurrent, so at each instant
 * invocations come first.
 */
import type { Operation } from '../history.ts';

/** One event. `process` may differ from the operation's, see `eventsInOrder`. */
export interface OrderedEvent {
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly process: number;
  readonly operation: Operation;
  /** Microseconds, if all operations have times. */
  readonly us: number | undefined;
}

/** How to write operations of unknown result. */
export interface EventOrderOptions {
  /**
   * Whether the format has an event for unknown results. Otherwise the operation stays open, and its process
   * cannot be used again.
   */
  readonly hasInfo: boolean;
  /** The smallest valid process number. */
  readonly leastProcess: number;
}

/**
 * Lists the events. If operations of one process overlap (the halves of one that waited, or operations after
 * an unknown result that the format cannot end), the later one gets an unused process number.
 */
export function eventsInOrder(
  operations: readonly Operation[],
  options: EventOrderOptions,
): readonly OrderedEvent[] {
  const timed = operations.every((o) => o.invokedUs !== undefined);
  const processes = new Processes(operations, options.leastProcess);
  /** By process: its operation of unknown result whose end is not written yet. */
  const unknown = new Map<number, Operation>();
  const events: OrderedEvent[] = [];
  let lastUs = -Infinity;
  const report = (type: OrderedEvent['type'], process: number, operation: Operation, us?: number): void => {
    events.push({ type, process, operation, us: timed ? us : undefined });
    lastUs = us ?? lastUs;
  };
  for (const { operation, ends } of instantsOf(operations)) {
    if (ends) {
      report(operation.outcome, processes.leave(operation), operation, operation.completedUs);
      continue;
    }
    const own = unknown.get(operation.process);
    if (own !== undefined && options.hasInfo) {
      unknown.delete(operation.process);
      report('info', processes.leave(own), own, operation.invokedUs);
    }
    const process = processes.enter(operation);
    report('invoke', process, operation, operation.invokedUs);
    if (operation.outcome === 'info' && process === operation.process) unknown.set(process, operation);
  }
  if (options.hasInfo) {
    for (const operation of operations) {
      const process = operation.outcome === 'info' ? processes.of(operation) : undefined;
      if (process !== undefined) report('info', process, operation, lastUs);
    }
  }
  return events;
}

function instantsOf(operations: readonly Operation[]): readonly { operation: Operation; ends: boolean }[] {
  const instants = operations.flatMap((operation) => [
    { operation, ends: false, at: operation.invokedAt },
    ...(operation.outcome === 'info' ? [] : [{ operation, ends: true, at: operation.completedAt }]),
  ]);
  return instants.sort(
    (a, b) => a.at - b.at || Number(a.ends) - Number(b.ends) || a.operation.id - b.operation.id,
  );
}

/** Process numbers: an operation's own, or a replacement if that one is busy. */
class Processes {
  readonly #taken = new Set<number>();
  readonly #of = new Map<number, number>();
  readonly #substitutes = new Map<number, number[]>();
  readonly #least: number;
  #next: number;

  constructor(operations: readonly Operation[], least: number) {
    this.#least = least;
    this.#next = operations.reduce((max, o) => Math.max(max, o.process + 1), least);
  }

  enter({ id, process }: Operation): number {
    const substitutes = this.#substitutes.get(process) ?? [];
    let number = [process, ...substitutes].find((n) => n >= this.#least && !this.#taken.has(n));
    if (number === undefined) {
      number = this.#next;
      this.#next += 1;
      this.#substitutes.set(process, [...substitutes, number]);
    }
    this.#taken.add(number);
    this.#of.set(id, number);
    return number;
  }

  leave(operation: Operation): number {
    const number = this.#of.get(operation.id)!;
    this.#of.delete(operation.id);
    this.#taken.delete(number);
    return number;
  }

  /** The process of an open operation. */
  of(operation: Operation): number | undefined {
    return this.#of.get(operation.id);
  }
}
