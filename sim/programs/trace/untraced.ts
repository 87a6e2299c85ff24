/** Connections that tracing leaves out, at both ends: the health checks of a balancer. */
import type { Guest } from '../program/guest.ts';
import { contexts, workOn } from './tracing.ts';

const UNTRACED = 'health check';

/** Runs `work`. No note tells of the connections that it opens, or of the requests on them. */
export function untraced<T>(guest: Guest, work: () => T): T {
  return workOn(guest, UNTRACED, work);
}

/** Whether the current callback belongs to such work. */
export function isUntraced(): boolean {
  return contexts.getStore()?.request === UNTRACED;
}
