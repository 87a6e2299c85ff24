/** The `WebSocket` of a program and the class of its close events. Its keys and masks come from the seed. */
import type * as Http from 'node:http';
import type { Machine } from '../../program/guest.ts';
import { sends } from '../../trace/tracing.ts';
import { seenBy } from '../../versions/seen.ts';
import { CloseEvent, ErrorEvent } from './events.ts';
import { makeWebSocket } from './websocket.ts';

interface Classes {
  readonly WebSocket: unknown;
  readonly CloseEvent: unknown;
}

const made = new WeakMap<Machine, Classes>();

export function webSocketClasses(machine: Machine): Classes {
  if (!made.has(machine)) made.set(machine, make(machine));
  return made.get(machine)!;
}

function make(machine: Machine): Classes {
  const { major } = seenBy(machine);
  const { random } = machine.ports;
  // Where the program has these as globals, `instanceof` must hold.
  const nodes = globalThis as unknown as { CloseEvent: typeof CloseEvent; ErrorEvent: typeof ErrorEvent };
  const events = {
    CloseEvent: major >= 24 ? nodes.CloseEvent : CloseEvent,
    ErrorEvent: major >= 26 ? nodes.ErrorEvent : ErrorEvent,
  };
  const WebSocket = makeWebSocket({
    ...events,
    module: (name) => machine.builtin(name) as typeof Http,
    randomBytes: (length) => Buffer.from(Array.from({ length }, () => random.below(256))),
    sends: (work) => sends(machine, work),
    failsAsNode22: major < 24,
  });
  return { WebSocket, CloseEvent: events.CloseEvent };
}
