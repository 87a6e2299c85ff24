/** Lets a built-in server say that it has refused something which a real one does. A violation after that may be no mistake of its clients. */
import process from 'node:process';

/** @param answer the text that the client gets @param instead what to do, as a sentence */
export type NoteRefusal = (answer: string, instead: string) => void;

export const noteRefusal: NoteRefusal = (answer, instead) => {
  const note = process.getBuiltinModule('refusals') as unknown as NoteRefusal | undefined;
  // On real Node, there is no run to tell.
  note?.(answer, instead);
};
