/** Lets a run measure the real time of callbacks, which take no simulated time. That changes no result. */
import { isBuiltInProgram } from '../checkout/own-code.ts';
import type { Guest } from '../program/guest.ts';

export interface CallbackTimer {
  begin(): void;
  /** Not called if the callback has loaded modules, or belongs to a built-in server. */
  end(host: number): void;
}

let timer: CallbackTimer | null = null;

/** The timer stays until the next call. */
export function timeCallbacks(given: CallbackTimer | null): void {
  timer = given;
}

/** A turn ahead is a part of the blocked thread's callback. */
export function callbackBegins({ isAhead }: Guest): void {
  if (!isAhead) timer?.begin();
}

export function callbackEnded({ isAhead, program, ports }: Guest, hasLoaded: boolean): void {
  if (hasLoaded) timer?.begin();
  else if (!isAhead && !isBuiltInProgram(program.entry)) timer?.end(ports.node);
}
