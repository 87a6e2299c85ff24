/** Refuses a Node whose private parts are not as this folder expects them. */
import { checkRuntime, unsupportedNode } from '../../platform/supported-nodes.ts';
import { internals } from './internals.ts';
import { checkPatches } from './patches/apply.ts';

/** @throws CannotRun `UNSUPPORTED_NODE` */
export function checkEngine(): void {
  checkRuntime();
  try {
    internals();
  } catch (error) {
    throw unsupportedNode(`its library cannot be reached (${String(error)})`);
  }
  checkPatches();
}
