/** The `WebSocket` of a program and the class of its close events. Its keys and masks come from the seed. */
import type * as Http from 'node:http';
import type { Guest } from '../../program/guest.ts';
import { perBoot } from '../../program/per-boot.ts';
import { seenBy } from '../../program/seen-node.ts';
import { sends } from '../../trace/tracing.ts';
import { timingOf } from '../../program/timing.ts';
import { CloseEvent, ErrorEvent } from './events.ts';
import { makeWebSocket } from './websocket.ts';

interface Classes {
  readonly WebSocket: unknown;
  readonly CloseEvent: unknown;
}

export const webSocketClasses = perBoot(makeClasses);

function makeClasses(guest: Guest): Classes {
  const { major } = seenBy(guest);
  const random = timingOf(guest.ports);
  // Where the program has these as globals, `instanceof` must hold.
  const nodes = globalThis as unknown as { CloseEvent: typeof CloseEvent; ErrorEvent: typeof ErrorEvent };
  const events = {
    CloseEvent: major >= 24 ? nodes.CloseEvent : CloseEvent,
    ErrorEvent: major >= 26 ? nodes.ErrorEvent : ErrorEvent,
  };
  const WebSocket = makeWebSocket({
    ...events,
    module: (name) => guest.builtin(name) as typeof Http,
    randomBytes: (length) => Buffer.from(Array.from({ length }, () => random.below(256))),
    sends: (work) => sends(guest, work),
    failsAsNode22: major < 24,
  });
  return { WebSocket, CloseEvent: events.CloseEvent };
}
