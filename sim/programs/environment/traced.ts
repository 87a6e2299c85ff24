/** In recorded runs, `http` notes which request leads to which, and timers note when they run. */
import type { IncomingMessage, OutgoingMessage, Server, ServerResponse } from 'node:http';
import { privateIds } from '../engine/private-modules.ts';
import type { Guest } from '../program/guest.ts';
import { noteCancel, noteTimerSet } from '../trace/cancelled-timers.ts';
import { censusOf } from '../trace/census.ts';
import { rememberTimer } from '../trace/kept-alive.ts';
import { watchedTimer } from '../trace/own-timers.ts';
import { serve } from '../trace/requests.ts';
import { inheriting } from '../trace/ticks.ts';
import { currentSetter, tracedTimer } from '../trace/timers.ts';
import { hasLines, isTraced, mayHaveLines, sends, sendsMore, stacksOf } from '../trace/tracing.ts';

type Class = new (...args: unknown[]) => object;
type Callback = (...args: unknown[]) => void;
type Sender = { send: Callback };
type Timer = new (
  callback: Callback,
  ms: unknown,
  args: unknown,
  repeats: boolean,
  hasRef: boolean,
) => object;

/** Changes a module of the library right after it was loaded. */
export function traceModule(guest: Guest, id: string, exports: object): void {
  if (!isTraced(guest)) return;
  if (id === privateIds.timers) noteTimers(guest, exports as { Timeout: Timer });
  if (id === privateIds.timers && mayHaveLines(guest))
    traceImmediates(guest, exports as { Immediate: Class });
  if (id === 'timers' && hasLines(guest)) noteCancels(guest, exports as Record<string, Callback>);
  if (id === privateIds.httpServer || id === 'https')
    traceRequests(guest, (exports as { Server: { prototype: Server } }).Server.prototype);
  if (id === privateIds.httpOutgoing && hasLines(guest))
    traceBodies(
      guest,
      (exports as { OutgoingMessage: { prototype: OutgoingMessage } }).OutgoingMessage.prototype,
    );
  if (id === 'dgram' && mayHaveLines(guest))
    traceDatagrams(guest, exports as { Socket: { prototype: Sender } });
  if (id === privateIds.httpClient) {
    const module = exports as { ClientRequest: Class };
    const { ClientRequest } = module;
    const traced: Class = new Proxy(ClientRequest, {
      construct(_, args, target) {
        // Objects that a proxy constructs are slow.
        const own = target === traced ? ClientRequest : target;
        return sends(guest, () => Reflect.construct(ClientRequest, args, own) as object);
      },
    });
    module.ClientRequest = traced;
  }
}

/** All work that follows from a request belongs to that request. */
function traceRequests(guest: Guest, server: Server): void {
  const value = function (this: Server, event: string, ...args: unknown[]): boolean {
    // The program may have replaced it meanwhile, for all emitters.
    const { emit } = Object.getPrototypeOf(server) as Server;
    const go = (): boolean => Reflect.apply(emit, this, [event, ...args]) as boolean;
    return event === 'request'
      ? serve(guest, args[0] as IncomingMessage, args[1] as ServerResponse, go)
      : go();
  };
  Object.defineProperty(server, 'emit', { value, writable: true, configurable: true });
}

/** Newer versions of Node give a piece of a body to the socket only in the next tick. */
function traceBodies(guest: Guest, message: OutgoingMessage): void {
  const { write } = message;
  message.write = function (this: OutgoingMessage, ...args: unknown[]) {
    return sendsMore(guest, () => Reflect.apply(write, this, args) as boolean);
  };
}

/** Node sends a datagram only when it has looked up the address. */
function traceDatagrams(guest: Guest, { Socket: { prototype } }: { Socket: { prototype: Sender } }): void {
  prototype.send = new Proxy(prototype.send, {
    apply: (send, self, args) => sends(guest, (): unknown => Reflect.apply(send, self, args)),
  });
}

function noteTimers(guest: Guest, exports: { Timeout: Timer }): void {
  const { Timeout: Plain } = exports;
  exports.Timeout = class Timeout extends Plain {
    constructor(callback: Callback, ms: unknown, args: unknown, repeats: boolean, hasRef: boolean) {
      // An interval may still run when stacks matter.
      const set = hasLines(guest) && (repeats || stacksOf(guest) !== 'none') ? currentSetter(guest) : null;
      const afterMs = typeof ms === 'number' && ms >= 1 ? ms : 1;
      const watched = watchedTimer(guest, callback, afterMs, repeats);
      super(tracedTimer(guest, callback, afterMs, repeats, set, watched), ms, args, repeats, hasRef);
      watched?.made(this);
      if (set !== null) noteTimerSet(guest, this, set);
      censusOf(guest)?.timer(guest, this);
      rememberTimer(guest, this, ms, repeats);
    }
  };
}

function traceImmediates(guest: Guest, exports: { Immediate: Class }): void {
  const { Immediate: Plain } = exports;
  exports.Immediate = class Immediate extends Plain {
    constructor(callback: unknown, ...rest: unknown[]) {
      super(inheriting(guest, callback as Callback), ...rest);
    }
  };
}

function noteCancels(guest: Guest, timers: Record<string, Callback>): void {
  for (const name of ['clearTimeout', 'clearInterval']) {
    // A proxy has the name, the length and the properties of Node's function.
    timers[name] = new Proxy(timers[name]!, {
      apply(clear, self, args) {
        noteCancel(guest, args[0]);
        return Reflect.apply(clear, self, args);
      },
    });
  }
}
