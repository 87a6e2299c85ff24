/** Begins and ends the tracing of a run. */
import type { Guest } from '../program/guest.ts';
import { forgetConversations } from './conversation.ts';
import { completeErrors } from './errors.ts';
import { stopWatchingHandlers } from './handlers.ts';
import { stopWatchingPromises, watchPromises } from './promises.ts';
import { contexts, mayHaveLines } from './tracing.ts';

/** Call it before the first module of a program runs. */
export function beginTracing(guest: Guest): void {
  if (mayHaveLines(guest)) watchPromises();
}

/** Call it only when no world is running. */
export function endTracing(): void {
  stopWatchingPromises();
  stopWatchingHandlers();
  completeErrors();
  forgetConversations();
  contexts.disable();
}
