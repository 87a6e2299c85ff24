/** The simulation's side of `stormglass/notes` (`sim/notes.ts`): a program's notes become observations. */
import type { NoteName, ProtocolNote } from '../../../core/observe-notes.ts';
import type { Hook } from '../../notes.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { subprocessOf } from '../program/process-table.ts';
import { currentStack, placeIn } from '../trace/lines.ts';
import type { Origin } from '../trace/notes.ts';
import { currentCause, hasLines, recordedCause } from '../trace/tracing.ts';
import { plainFields, plainText } from './plain-fields.ts';
import { protocolNote } from './protocol-notes.ts';

/** The number of notes in a boot of a host. */
const counts = new WeakMap<Guest['ports'], number>();

class Notes implements Hook {
  readonly #guest: Guest;
  /** The texts of `sometimes` that this program has told of. */
  readonly #known = new Set<string>();
  /** Texts in its files. Null once it has asked for the hook: only then is a `sometimes` ours. */
  #waiting: string[] | null = [];
  /** The number of its first note. */
  #program: number | null = null;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  record(name: unknown, given: unknown, caller: (...args: never[]) => void): void {
    this.#emit({ name: plainText(name), fields: plainFields(given) }, caller);
  }

  protocol(name: NoteName, given: readonly unknown[], caller: (...args: never[]) => void): void {
    const protocol = protocolNote(name, given, () => this.#guest.wallMs());
    this.#emit({ name, fields: {}, protocol }, caller);
  }

  sentBySync(): number {
    return this.#guest.sockets.sentData;
  }

  #emit(
    note: { name: string; fields: object; protocol?: ProtocolNote },
    caller: (...args: never[]) => void,
  ): void {
    const guest = this.#guest;
    // Code that runs when the program ends continues to its next await.
    if (guest.hasEnded) return;
    const { ports } = guest;
    const number = (counts.get(ports) ?? 0) + 1;
    counts.set(ports, number);
    if (this.#program === null)
      guest.life.atEnd(() => ports.emit({ kind: 'recorderEnded', program: number }));
    const program = (this.#program ??= number);
    const subprocess = subprocessOf(guest);
    const workedOn = currentCause(guest);
    const recorder = {
      program,
      ...(subprocess !== undefined && { subprocess }),
      ...(workedOn !== undefined && { workedOn }),
    };
    ports.emit({ kind: 'recorded', ...note, number, ...recorder, ...this.#origin(caller) });
  }

  sometimes(given: unknown, isReached: boolean, caller: (...args: never[]) => void): void {
    const text = plainText(given);
    if (!isReached) this.expect([text]);
    else if (!this.#guest.hasEnded)
      this.#guest.ports.emit({ kind: 'sometimes', text, isReached, ...this.#origin(caller) });
  }

  expect(texts: readonly string[]): void {
    if (this.#waiting !== null) return void this.#waiting.push(...texts);
    for (const text of texts) {
      if (!this.#known.has(text)) this.#guest.ports.emit({ kind: 'sometimes', text, isReached: false });
      this.#known.add(text);
    }
  }

  opened(): Hook {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.expect(waiting);
    return this;
  }

  #origin(caller: (...args: never[]) => void): { readonly origin?: Origin } {
    const guest = this.#guest;
    if (!hasLines(guest)) return {};
    const place = placeIn(currentStack(guest, caller).frames);
    return { origin: { cause: recordedCause(guest), place, within: '' } };
  }
}

const notesOf = perBoot((guest) => new Notes(guest));

/** @param global the program's `globalThis` */
export function addNotesHook(guest: Guest, global: object): void {
  const get = (): Hook => notesOf(guest).opened();
  Object.defineProperty(global, Symbol.for('stormglass.notes'), { get, configurable: true });
}

/** For a program that cannot import `stormglass/notes`. */
export function makeProtocolNote(guest: Guest, name: NoteName, given: readonly unknown[]): void {
  notesOf(guest).protocol(name, given, makeProtocolNote);
}

/** The program loads a file with these texts of `sometimes`. */
export function expectSometimes(guest: Guest, texts: readonly string[]): void {
  notesOf(guest).expect(texts);
}
