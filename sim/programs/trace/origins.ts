/**
 * Who asked for the data that a socket writes. The stack and the context of the write are often those of
 * another request: a pool writes for the next one in its queue when it gets a connection back. The promises
 * that packages have given out know better.
 */
import type { CallStack } from '../../../core/observe-requests.ts';
import type { Guest } from '../program/guest.ts';
import { placeIn } from './lines.ts';
import type { Made } from './made.ts';
import { driversOf, openPromises } from './made.ts';
import type { Origin } from './notes.ts';
import { currentLines, type PackageLines } from './package-lines.ts';
import { inheritedPlace, promisesSoFar } from './promises.ts';
import { askingStack, bootOf, contexts, isBuiltIn, stacksOf, recordedCause } from './tracing.ts';

/** These facts are known at a write. */
export interface Writer extends Readonly<Pick<Origin, 'cause' | 'place'>> {
  readonly lines: PackageLines;
  readonly stack: CallStack | undefined;
  readonly guest: Guest;
  /** The packages between the program and the socket. */
  readonly packages: readonly string[];
  /** The sender is named as in `Work`. */
  readonly sender: string;
  readonly senderLines: PackageLines | undefined;
  readonly isShared: boolean;
  readonly promises: number;
}

const noLines = { frames: [], lines: { within: '' } };

export function currentWriter(guest: Guest): Writer {
  const { frames, lines } =
    isBuiltIn(guest) || stacksOf(guest) === 'none' ? noLines : currentLines(guest, currentWriter);
  const work = contexts.getStore();
  const packages = frames.flatMap(({ owner }) => (owner === '' ? [] : owner));
  for (const owner of packages) driversOf(guest).add(owner);
  return {
    guest,
    cause: recordedCause(guest),
    place: placeIn(frames) || inheritedPlace(guest),
    lines,
    stack: work?.stack ?? askingStack(guest),
    packages,
    sender: work?.place ?? '',
    senderLines: work?.lines,
    isShared: work?.isShared === true,
    promises: promisesSoFar(),
  };
}

/** The origin of a write that needs no answer, or of the end of a connection. */
export function plainOrigin({ cause, place, lines }: Writer): Origin {
  return { cause, place, ...lines };
}

/** The origin of what the program does right now. */
export function currentOrigin(guest: Guest): Origin {
  const { frames, lines } = stacksOf(guest) === 'none' ? noLines : currentLines(guest, currentOrigin);
  return { cause: recordedCause(guest), place: placeIn(frames) || inheritedPlace(guest), ...lines };
}

/**
 * The origin of a request that has no answer yet. What is in doubt stays unknown.
 * @param usesPromises earlier answers on this connection have settled promises
 * @returns also the promise that stands for it, if that is certain
 */
export function guessOrigin(writer: Writer, usesPromises: boolean): Origin & { readonly promise?: Made } {
  const { guest, cause, place, lines, packages } = writer;
  if (packages.length === 0) return { cause, place, ...lines };
  const open = [...openPromises(guest)].filter(
    ({ number, maker }) => number <= writer.promises && packages.includes(maker!.owner),
  );
  // A driver asks for itself in its handshake.
  const ofDriver = place === '' ? open.find((one) => one.place === '') : undefined;
  if (ofDriver !== undefined) return { cause: ofDriver.cause, place, ...lines, promise: ofDriver };
  const own = open.filter((one) => one.cause === cause && (place === '' || one.place === place));
  const likely = own.length > 0 || !usesPromises ? own : open;
  const [first] = likely;
  if (first !== undefined && likely.every((one) => one.cause === first.cause && one.place === first.place))
    return { cause: first.cause, place: first.place, ...lines, promise: first };
  if (own.length > 0) return { cause, place: '', ...lines };
  const isInDoubt = usesPromises || (place === '' && writer.isShared);
  return isInDoubt ? { cause: bootOf(guest), place: '', ...lines } : { cause, place, ...lines };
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
