/** Hands a checker the notes that it asks for. */
import type { MessageDoubt } from '../../core/observe-messages.ts';
import type { NoteName, NoteNamed } from '../../core/observe-notes.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { protocolWords } from '../../core/text/protocol-words.ts';
import { bySubprocess, type OfSubprocess } from '../../core/text/subprocess.ts';
import { processOf } from '../data/process-of.ts';
import type { Evidence, WarningAdvice, Violation } from '../finding.ts';
import type { Handler, WatchContext } from '../property.ts';
import { hostNamer } from '../words.ts';

/** A note, with when and where it was made. `number`, `program` and `subprocess` are those of `recorded`. */
export type Noted<N extends NoteName = NoteName> = NoteNamed<N> &
  Readonly<
    Pick<Envelope, 'at' | 'node' | 'boot'> & {
      number: number;
      program: number;
      process: string;
      /** Set if no program has made this note, and a message stands for it. */
      shownBy?: { evidence(): Evidence; readonly doubt: MessageDoubt | null };
    } & OfSubprocess
  >;

export type NoteHandlers = { readonly [N in NoteName]?: (note: Noted<N>) => void };

/**
 * The handler of `recorded`. An invalid note leaves the checker undecided, and it gets no more notes, because
 * the gap could accuse a correct program.
 */
export function onNotes(context: WatchContext, handlers: NoteHandlers): Handler<'recorded'> {
  return (recorded, envelope) => {
    const { protocol: note } = recorded;
    if (note === undefined || undecided.has(context)) return;
    if (note.name !== 'invalid') {
      const handle = handlers[note.name] as ((note: Noted) => void) | undefined;
      handle?.(notedIn(note, recorded, envelope));
    } else if (note.of in handlers) {
      undecided.add(context);
      context.undecided(`${hostNamer(context)(envelope.node)} ${protocolWords(note)}.`);
    }
  };
}

export function notedIn(
  note: NoteNamed<NoteName>,
  { number, program, subprocess }: ObservationOf<'recorded'>,
  envelope: Envelope,
): Noted {
  const { at, node, boot } = envelope;
  return { at, node, boot, number, program, process: processOf(envelope, program), subprocess, ...note };
}

/** Each checker has a context of its own in each run. */
const undecided = new WeakSet<WatchContext>();

export function noteEvidence(note: Noted): Evidence {
  if (note.shownBy !== undefined) return note.shownBy.evidence();
  const text = bySubprocess(note.subprocess, protocolWords(note));
  return { at: note.at, node: note.node, text, observation: { kind: 'recorded', number: note.number } };
}

/** Tells terms or indexes of several Raft groups apart. */
export function inGroup(group: string | null, number: number): string {
  return group === null ? String(number) : `${number} ${group}`;
}

/** Names a mistake in the notes that would look like this violation. Short reports show only the message. */
export function withHint(violation: Violation, hint: string | false): Violation {
  return hint === false ? violation : { ...violation, message: `${violation.message} ${hint}` };
}

/** Why the notes cannot prove what they suggest, and the line with which they could. */
export interface Doubt {
  /** The end of a sentence: `a note may be late`. */
  readonly reason: string;
  readonly line: string;
  /** Replaces the usual advice, which is to add `line`. */
  readonly advice?: Partial<WarningAdvice>;
}

/** Reports a violation, or a warning if there is a doubt. */
export function report(context: WatchContext, violation: Violation, doubt: Doubt | null): void {
  if (undecided.has(context)) return;
  if (doubt === null) return context.fail(violation);
  const { rule, about = {}, evidence = [] } = violation;
  const message = `Not proved: ${violation.message} But ${doubt.reason}.`;
  context.suspect(
    { rule, about, evidence, message },
    {
      subject: doubt.line,
      toRule: doubt.line,
      toSilence: 'with these notes, a correct program gets no warning',
      ...doubt.advice,
    },
  );
}

/** Reports what the notes prove, but what a correct program may do, too. */
export function warn(context: WatchContext, found: Violation, advice: WarningAdvice): void {
  if (!undecided.has(context)) context.suspect(found, advice);
}
