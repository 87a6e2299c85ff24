/**
 * Who asked for the data that a socket writes. The stack and the context of the write are often those of
 * another request: a pool writes for the next one in its queue when it gets a connection back. The promises
 * that packages have given out know better.
 */
import type { Guest } from '../program/guest.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Made } from './made.ts';
import { driversOf, openPromises } from './made.ts';
import type { Origin } from './notes.ts';
import { inheritedPlace, promisesSoFar } from './promises.ts';
import { bootOf, contexts, isBuiltIn, toldCause } from './tracing.ts';

/** What is known at a write. */
export interface Writer extends Readonly<Origin> {
  readonly guest: Guest;
  /** The packages between the program and the socket. */
  readonly packages: readonly string[];
  /** As in `Work`. */
  readonly sender: string;
  readonly isShared: boolean;
  readonly promises: number;
}

export function currentWriter(guest: Guest): Writer {
  const frames = isBuiltIn(guest) ? [] : currentStack(guest, currentWriter).frames;
  const work = contexts.getStore();
  const packages = frames.flatMap(({ owner }) => (owner === '' ? [] : owner));
  for (const owner of packages) driversOf(guest).add(owner);
  return {
    guest,
    cause: toldCause(guest),
    place: placeIn(frames) || inheritedPlace(guest),
    within: withinIn(frames),
    packages,
    sender: work?.place ?? '',
    isShared: work?.isShared === true,
    promises: promisesSoFar(),
  };
}

/** The origin of a write that needs no answer, or of the end of a connection. */
export function plainOrigin({ cause, place, within }: Writer): Origin {
  return { cause, place, within };
}

/**
 * The origin of a request that has no answer yet. What is in doubt stays unknown.
 * @param usesPromises earlier answers on this connection have settled promises
 * @returns also the promise that stands for it, if that is certain
 */
export function guessOrigin(writer: Writer, usesPromises: boolean): Origin & { readonly promise?: Made } {
  const { guest, cause, place, within, packages } = writer;
  if (packages.length === 0) return { cause, place, within };
  const open = [...openPromises(guest)].filter(
    ({ number, maker }) => number <= writer.promises && packages.includes(maker!.owner),
  );
  // A driver asks for itself in its handshake.
  const ofDriver = place === '' ? open.find((one) => one.place === '') : undefined;
  if (ofDriver !== undefined) return { cause: ofDriver.cause, place, within, promise: ofDriver };
  const own = open.filter((one) => one.cause === cause && (place === '' || one.place === place));
  const likely = own.length > 0 || !usesPromises ? own : open;
  const [first] = likely;
  if (first !== undefined && likely.every((one) => one.cause === first.cause && one.place === first.place))
    return { cause: first.cause, place: first.place, within, promise: first };
  if (own.length > 0) return { cause, place: '', within };
  const isInDoubt = usesPromises || (place === '' && writer.isShared);
  return isInDoubt ? { cause: bootOf(guest), place: '', within } : { cause, place, within };
}

/**
 * The promises that stand for the answers in a chunk, in their order. Empty: it is not clear.
 * @param settled while the chunk was read. A pool also settles the promise of the next one in its queue
 */
export function promisesOfAnswers(settled: readonly Made[], answers: number): readonly Made[] {
  if (settled.length < answers) return [];
  const oldest = settled.toSorted((a, b) => a.number - b.number).slice(0, answers);
  return settled.filter((one) => oldest.includes(one));
}
