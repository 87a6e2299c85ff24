/** In recorded runs, notes which function of the program handles a request. It may send nothing itself. */
import type { CallStack } from '../../../core/observe-requests.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import type { Guest } from '../program/guest.ts';
import type { Frame } from './lines.ts';
import { hasLines, note, recordedCause } from './tracing.ts';

/** @param head the first line of a function that Node or a package has called */
export function noteHandler(guest: Guest, head: Frame | undefined): void {
  if (head?.owner !== '' || !hasLines(guest)) return;
  const cause = recordedCause(guest);
  if (causeWithId(cause).kind === 'request') note(guest, { kind: 'handlerRan', cause, place: head.line });
}

/** False also for the callback of a transaction, which begins on the line of one of its callers. */
export function isCalledFromOutside([head, ...callers]: CallStack): boolean {
  return callers[0]?.owner !== '' && !callers.some(({ line }) => line === head?.line);
}
