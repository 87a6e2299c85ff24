/**
 * Properties of Raft, coordination, sessions, processes and histories; `property`, which defines your own;
 * and `Watchers`, which checks properties against observations.
 *
 * @module stormglass/properties
 */

export * from '../index.ts';
export { lostUpdates, type LostUpdatesOptions } from './services/lost-updates.ts';
export { converges, type ConvergesOptions } from './sync/converges.ts';
export { allDone, type AllDoneOptions } from './notes/all-done.ts';
export { atMostHolders, type AtMostHoldersOptions } from './notes/at-most-holders.ts';
export { atMostOnce, type AtMostOnceOptions } from './notes/at-most-once.ts';
export { checkNotes, type FailNotes, type NotesCheck } from './notes/check-notes.ts';
export { inOrder, type InOrderOptions } from './notes/in-order.ts';
export { inSequence, type InSequenceOptions } from './notes/in-sequence.ts';
export type { FieldNames, Note } from './notes/note.ts';
export { nothingLost, type NothingLostOptions } from './notes/nothing-lost.ts';
export type { NoteNames, NoteOptions } from './notes/options.ts';
