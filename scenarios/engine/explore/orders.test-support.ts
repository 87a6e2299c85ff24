/** Compares the orders that `explore()` reaches with those of a brute-force search, on small protocols. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { property } from '../../../properties/index.ts';
import { scenario } from '../author/define.ts';
import { explore } from './explore.ts';

/** A message from one host to another, or a timer if both are the same. Its place in the list is its name. */
export interface PlannedEvent {
  readonly from: number;
  readonly to: number;
  /** The event whose handler sends it, or `AT_START`. */
  readonly cause: number;
}
export const AT_START = -1;

type Protocol = readonly PlannedEvent[];
/** For each host, the events that it has handled. */
type Order = readonly (readonly number[])[];

const nothing: Order = [[], [], []];
const adding = (order: Order, host: number, name: number): Order => order.with(host, [...order[host]!, name]);
const effectsOf = (protocol: Protocol, cause: number): number[] =>
  [...protocol.keys()].filter((name) => protocol[name]!.cause === cause);

/** Lets any pending event happen next. */
function allOrders(protocol: Protocol, pending = effectsOf(protocol, AT_START), order = nothing): string[] {
  if (pending.length === 0) return [JSON.stringify(order)];
  return pending.flatMap((name, i) =>
    allOrders(
      protocol,
      [...pending.toSpliced(i, 1), ...effectsOf(protocol, name)],
      adding(order, protocol[name]!.to, name),
    ),
  );
}

function processOf(protocol: Protocol, { node, clock, timers, transport, emit }: Ports): Process {
  const react = (cause: number): void => {
    if (cause !== AT_START) emit({ kind: 'handled', name: cause });
    for (const name of effectsOf(protocol, cause).filter((one) => protocol[one]!.from === node)) {
      const { to } = protocol[name]!;
      if (to === node) timers.set(name, clock.monotonicUs() + 1_000);
      else transport.send(to, name);
    }
  };
  return { start: () => react(AT_START), wake: react, receive: (_, name) => react(Number(name)) };
}

/** @returns the number of orders */
export async function expectAllOrders(protocol: Protocol): Promise<number> {
  const reached = new Set<string>();
  const collects = property('collects', {
    scope: 'world',
    start: () => nothing,
    on: {
      handled(before, { name }, _, { node }) {
        const order = adding(before, node, Number(name));
        if (order.flat().length === protocol.length) reached.add(JSON.stringify(order));
        return order;
      },
    },
  });
  const process = (ports: Ports): Process => processOf(protocol, ports);
  const generated = scenario({ name: 'orders', nodes: 3, durationMs: 100, process, properties: [collects] });
  const { complete } = await explore(generated, { crashes: 0, deviations: 9, operations: 0 });
  expect(complete).toBe(true);
  expect([...reached].sort(), JSON.stringify(protocol)).toEqual([...new Set(allOrders(protocol))].sort());
  return reached.size;
}

/** Always the same protocols of three hosts, with 4 to `eventsMax` events. */
export async function generatedProtocols(
  count: number,
  eventsMax: number,
  hasTimers: boolean,
): Promise<Protocol[]> {
  const draw = fc.record({
    cause: fc.nat(),
    host: fc.nat(2),
    hops: fc.integer({ min: hasTimers ? 0 : 1, max: 2 }),
  });
  const draws = fc.array(draw, { minLength: 4, maxLength: eventsMax });
  const samples = await fc.sample<{ cause: number; host: number; hops: number }[]>(draws, {
    seed: 1,
    numRuns: count,
    plugins: [fc.unbiased()],
  });
  return samples.map((drawn) => {
    const events: PlannedEvent[] = [];
    for (const one of drawn) {
      const cause = (one.cause % (events.length + 1)) - 1;
      const from = events[cause]?.to ?? one.host;
      events.push({ from, to: (from + one.hops) % 3, cause });
    }
    return events;
  });
}
