/**
 * Lets a workload draw single calls of one function. That belongs to its `draw`: a user may spread a workload
 * and replace that, and then only the new one says which calls there are.
 */
import type { Workload } from '../../../engine/author/scenario.ts';
import type { CallContext } from './calls.ts';

export type DrawCall = (name: string, context: CallContext) => unknown;

const singleCalls = new WeakMap<Workload['draw'], () => DrawCall | undefined>();

export function withSingleCalls(workload: Workload, drawCallOf: () => DrawCall | undefined): Workload {
  singleCalls.set(workload.draw, drawCallOf);
  return workload;
}

/** Undefined: the workload draws only whole loads. */
export function drawCallOf(workload: Workload): DrawCall | undefined {
  return singleCalls.get(workload.draw)?.();
}
