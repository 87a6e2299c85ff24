/** In recorded runs, notes each handler that an error reaches. */
import { isProxy } from 'node:util/types';
import { stackOf } from '../engine/stack-sites.ts';
import { realStack } from '../errors/stack.ts';
import { currentGuest } from '../program/current.ts';
import { Exit } from '../program/exit.ts';
import type { Guest } from '../program/guest.ts';
import { noteReturn } from './call-stacks.ts';
import { noteHandler } from './handler-lines.ts';
import type { Frame } from './lines.ts';
import { currentStack, frameAt, ownLinesIn, placeIn, wholeStack, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import { askingStack, hasLines, note, recordedCause } from './tracing.ts';

type Seen = Note<'errorSeen'>;

const TEXT_MAX = 300;

/** The errors of the run. One that is no object counts once for each program. */
const known = new Map<unknown, { guest: Guest; number: number; thrown: Seen['thrown'] }>();
let count = 0;

/** @param handler null: it is in Node, or there is none */
export function noteError(
  guest: Guest,
  error: unknown,
  by: Seen['by'],
  handler: Frame | null = null,
  { cause = recordedCause(guest), promise }: { cause?: string; promise?: string | undefined } = {},
): void {
  if (!hasLines(guest) || guest.hasEnded || error instanceof Exit || typeof error === 'function') return;
  let one = known.get(error);
  if (one === undefined || (typeof error !== 'object' && one.guest !== guest)) {
    const thrown = { text: errorText(error), place: '', within: '', isLoading: guest.isLoading };
    known.set(error, (one = { guest, number: (count += 1), thrown }));
  }
  const frames = handler === null ? [] : [handler];
  const lines = { place: placeIn(frames), within: withinIn(frames) };
  note(guest, {
    kind: 'errorSeen',
    error: one.number,
    by,
    thrown: one.thrown,
    cause,
    ...lines,
    ...(promise && { promise }),
  });
}

/** The calls that `load/catches.ts` adds to a program's own files go here. */
export function caught(
  error: unknown,
  by: 'catch' | 'listener' | 'throw' | 'handler' | 'return' | 'literal',
): void {
  const guest = currentGuest();
  if (guest === null || error === undefined) return;
  if (by === 'return' || by === 'literal') {
    if (hasLines(guest)) noteReturn(guest, caught, by === 'literal');
  } else if (by === 'handler') noteHandler(guest, askingStack(guest, caught)?.[0]);
  else noteError(guest, error, by, currentStack(guest, caught).frames[0]);
}

/** The `throw` statements of programs assign to this property. */
Object.defineProperty(caught, 'thrown', { set: (error: unknown) => caught(error, 'throw') });

/** `TypeError: fetch failed (ECONNRESET)` */
export function errorText(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error).slice(0, TEXT_MAX);
  const text = (of: unknown, key: string): string => {
    const value = plainValue(of, key);
    return typeof value === 'string' ? value : '';
  };
  const words = [text(error, 'name'), text(error, 'message')].filter((one) => one !== '').join(': ');
  const cause = plainValue(error, 'cause');
  const more = text(error, 'code') || text(cause, 'code') || text(cause, 'message');
  const whole = words.includes(more) ? words : `${words} (${more})`;
  return whole.trim().slice(0, TEXT_MAX) || 'an object that is no error';
}

/** A getter of the program could change the run, so none is called. */
function plainValue(of: unknown, key: string): unknown {
  if (of instanceof DOMException && (key === 'name' || key === 'message'))
    return Reflect.get(DOMException.prototype, key, of);
  for (let at = of; typeof at === 'object' && at !== null && !isProxy(at); at = Object.getPrototypeOf(at)) {
    const property = Object.getOwnPropertyDescriptor(at, key);
    if (property !== undefined) return property.value;
  }
  return undefined;
}

/**
 * Adds where each error was made. This waits for the end of the run, because V8 formats a stack when it is
 * first read, with the message of that moment.
 */
export function completeErrors(): void {
  for (const [error, { guest, thrown }] of known) {
    if (typeof error !== 'object' || error === null || isProxy(error)) continue;
    const frames = framesOf(guest, error);
    const [place = '', caller = ''] = ownLinesIn(frames);
    Object.assign(thrown, { place, within: withinIn(frames), caller });
  }
  known.clear();
  count = 0;
}

function framesOf(guest: Guest, error: object): readonly Frame[] {
  let stack: ReturnType<typeof stackOf>;
  try {
    stack = stackOf(error);
  } catch {
    // The program's getter needs its own world.
    return [];
  }
  return typeof stack === 'string' ? framesInText(guest, stack) : wholeStack(guest, stack).frames;
}

/** The frames of the stacks in a text, as a program sees them. */
export function framesInText(guest: Guest, text: string): readonly Frame[] {
  return [...realStack(text).matchAll(/^ +at .*?\((.+?):(\d+)\)/gm)].flatMap(
    ([, file, line]) => frameAt(guest, file!, Number(line)) ?? [],
  );
}
