/** Tells the operator of functions that exceed a limit or crash. An error on purpose is routine. */
import { readFileSync } from 'node:fs';
import { fieldOf } from '../../machine/user/execute.ts';
import type { Execution, FunctionAnswer } from '../../machine/user/execute.ts';
import { MISUSE } from '../../machine/user/json.ts';
import { nextAfter } from '../client/advice.ts';
import { valuesOf } from '../client/operation-error.ts';
import { printable } from '../notice-limit.ts';

export type Trouble =
  | { readonly exceeded: FunctionAnswer }
  | { readonly error: string; readonly stack: string };

/** Clients can repeat such a call quickly, and must not fill the log by that. */
const quietMs = 60_000;
const remembered = 1_000;
/** JavaScript raises these by itself. */
const nativeErrors = /^(Type|Range|Reference)Error$/;

/** Call it within the time limit, because it may run a getter of the user's error. */
export function troubleIn({ answer, thrown }: Execution): Trouble | null {
  if (!('error' in answer) || answer.error === 'OTHER_MACHINE' || answer.error === 'UNKNOWN_FUNCTION')
    return null;
  if (answer.error !== 'THREW') return { exceeded: answer };
  const [name, message] = [String(answer.name), String(answer.message)];
  const stack = nativeErrors.test(name) ? fieldOf(thrown, 'stack') : undefined;
  if (typeof stack !== 'string') return null;
  return { error: `${name}: ${message}`, stack: answer.code === MISUSE ? '' : stack };
}

export class CallLog {
  readonly #notice: (line: string) => void;
  /** When each kind of trouble of each function was last looked at. */
  readonly #seenAtMs = new Map<string, number>();

  constructor(notice: (line: string) => void) {
    this.#notice = notice;
  }

  add(name: string, trouble: Trouble): void {
    if ('exceeded' in trouble) {
      const { error } = trouble.exceeded as { readonly error: string };
      if (this.#isNew(`${name} ${error}`))
        this.#notice(
          printable(`${error}: ${name}() was refused${valuesOf(trouble.exceeded)}.${nextAfter(error)}`),
        );
      return;
    }
    const [, place = ''] = /^ +at (?:.*? \()?(.+?:\d+:\d+)\)?$/m.exec(trouble.stack) ?? [];
    if (this.#isNew(`${name} ${place}`) && !constructsError(place))
      this.#notice(
        printable(`${name}() crashed${place && ` at ${place}`}, and changed nothing: ${trouble.error}`),
      );
  }

  #isNew(trouble: string): boolean {
    const nowMs = performance.now();
    if (nowMs < (this.#seenAtMs.get(trouble) ?? -Infinity) + quietMs) return false;
    if (this.#seenAtMs.size >= remembered) this.#seenAtMs.clear();
    this.#seenAtMs.set(trouble, nowMs);
    return true;
  }
}

/** `throw new RangeError('too much')` is a refusal. Only the source tells it from an error of JavaScript. */
function constructsError(place: string): boolean {
  const [, file = '', line, column] = /^(.+):(\d+):(\d+)$/.exec(place) ?? [];
  try {
    const lines = readFileSync(file.startsWith('file:') ? new URL(file) : file, 'utf8').split('\n');
    return /^(throw\s+)?(new\s+)?\w+Error\b/.test(lines[Number(line) - 1]?.slice(Number(column) - 1) ?? '');
  } catch {
    return false;
  }
}
