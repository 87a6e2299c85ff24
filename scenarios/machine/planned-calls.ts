/** Calls of a user's machine as plans and histories have them: with data in place of JSON. */
import type { ClientOperation } from '../../core/client/client.ts';
import { outcomeOf, noWrites } from '../../core/machine/user/execute.ts';
import type { Call, FunctionAnswer, Stamp } from '../../core/machine/user/execute.ts';
import { fromOptionalJson } from '../../core/machine/user/json.ts';
import type { Guard } from '../../core/machine/locks/operations.ts';
import { isObject } from '../../core/text/plain-data.ts';

/** In a history, a command that has run also has the stamp of its entry. */
export interface PlannedCall {
  readonly f: 'command' | 'query';
  readonly name: string;
  readonly args?: unknown;
  readonly guard?: Guard;
  readonly stamp?: Stamp;
}

/** How a call has ended, unless the core has refused it. */
export interface Response {
  readonly result?: unknown;
  readonly threw?: string;
}

export function isPlannedCall(op: unknown): op is PlannedCall {
  return isObject(op) && (op['f'] === 'command' || op['f'] === 'query');
}

export function callOf({ name, args, stamp }: PlannedCall): Call {
  return { name, args: JSON.stringify(args), stamp: stamp ?? null };
}

export function operationOf(call: PlannedCall, machine: string): ClientOperation {
  const { name, args } = callOf(call);
  return call.f === 'query'
    ? { f: 'query', machine, name, args }
    : { f: 'command', machine, name, args, guard: call.guard };
}

export function responseOf(answer: FunctionAnswer): Response {
  const { result, threw } = outcomeOf({ answer, writes: noWrites });
  if (threw !== undefined) return { threw };
  return result === undefined ? {} : { result: fromOptionalJson(result) };
}
