/**
 * Holds back the notes of a host whose program no other host runs, until a second host makes a note. If none
 * does, all replicas are probably in that one process, and its notes do not tell them apart.
 */
import type { WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import type { Noted, NoteHandlers } from '../../from-notes/notes.ts';

export class UnlessAlone {
  readonly handlers: NoteHandlers;
  readonly #context: WatchContext;
  readonly #pass: (note: Noted) => void;
  #first: number | undefined;
  /** Null once the notes are passed on. */
  #held: Noted[] | null = [];

  constructor(context: WatchContext, handlers: NoteHandlers) {
    const hear = (note: Noted): void => {
      if (this.#held === null) this.#pass(note);
      else this.#held.push(note);
    };
    this.#context = context;
    this.#pass = (note) => (handlers[note.name] as (note: Noted) => void)(note);
    this.handlers = Object.fromEntries(Object.keys(handlers).map((name) => [name, hear]));
  }

  /** Call it before each note of Raft, also for those that the checker does not need. */
  notes(host: number): void {
    const held = this.#held;
    this.#first ??= host;
    if (held === null || (host === this.#first && isAlone(this.#context, host))) return;
    this.#held = null;
    held.forEach(this.#pass);
  }

  end(): void {
    const [first] = this.#held ?? [];
    if (first === undefined) return;
    this.#context.undecided(
      `Only the host ${hostNamer(this.#context)(first.node)} made notes of Raft. If it runs all replicas, the checkers cannot tell them apart, and no fault can come between them. Start each replica on a host of its own.`,
    );
  }
}

function isAlone({ programs }: WatchContext, host: number): boolean {
  const services = programs?.services ?? [];
  const entry = services.find(({ hosts }) => hosts.includes(host))?.entry;
  const running = services.filter((one) => one.entry === entry).flatMap(({ hosts }) => hosts);
  return entry !== undefined && running.length === 1;
}
