/** Reads the requests of programs from the notes of a rehearsal, for all that aim faults at them. */
import type { StepTaken } from '../../../properties/programs/services/steps.ts';
import type { PlacedNote } from '../../engine/run/record-notes.ts';
import type { System } from '../types.ts';
import { stepsOf } from './request-triggers.ts';

/** The answered requests, each with the name of its step, by the notes of their responses. */
export function answeredIn(system: System, notes: readonly PlacedNote[]): ReadonlyMap<PlacedNote, StepTaken> {
  const steps = stepsOf(system);
  return new Map(
    notes.flatMap((placed) => {
      const taken = steps.hear(placed.note, { node: placed.host, at: placed.atUs });
      return taken === null ? [] : [[placed, taken]];
    }),
  );
}

/**
 * The ids of the requests that no fault needs to hit. A driver has sent them for itself, or they were bound
 * to fail, as when it tries the digest of a script before it sends the text.
 */
export function routineIn(notes: readonly PlacedNote['note'][]): ReadonlySet<string> {
  return new Set(
    notes.flatMap((note) => {
      if (note.kind === 'requestTaken') return note.facts?.routine === undefined ? [] : note.request;
      return note.kind === 'requestAnswered' && note.facts?.isExpected === true ? note.request : [];
    }),
  );
}
