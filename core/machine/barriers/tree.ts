/** Ancestors and descendants of a barrier. The map holds all barriers in the order of creation. */
import { defined } from '../../assert.ts';
import type { Barrier } from './barrier.ts';

export type BarriersByName = ReadonlyMap<string, Barrier>;

export function parentOf(barriers: BarriersByName, { spec }: Barrier): Barrier | undefined {
  return spec.parent === '' ? undefined : barriers.get(spec.parent);
}

export function rootOf(barriers: BarriersByName, barrier: Barrier): Barrier {
  let root = barrier;
  while (root.spec.parent !== '')
    root = defined(barriers.get(root.spec.parent), 'a parent outlives its child');
  return root;
}

/** All descendants, parents first. */
export function descendantsOf(barriers: BarriersByName, barrier: Barrier): Barrier[] {
  if (barriers.size === 1) return [];
  const names = new Set([barrier.name]);
  const found: Barrier[] = [];
  for (const one of barriers.values()) {
    if (one.spec.parent === '' || !names.has(one.spec.parent)) continue;
    names.add(one.name);
    found.push(one);
  }
  return found;
}
