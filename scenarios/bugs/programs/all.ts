/** All planted bugs of the public client. */
import * as barriers from './barriers.ts';
import * as callbacks from './callbacks.ts';
import * as calls from './calls.ts';
import type { ClientBug } from './client-bug.ts';
import * as ends from './ends.ts';
import * as locks from './locks.ts';
import * as streams from './streams.ts';

export const clientBugs: readonly ClientBug[] = [calls, locks, streams, barriers, callbacks, ends].flatMap(
  (subject) => Object.values<ClientBug>(subject),
);

export const findClientBug = (id: string | undefined): ClientBug | undefined =>
  clientBugs.find((bug) => bug.id === id);
