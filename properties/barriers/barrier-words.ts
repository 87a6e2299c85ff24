/** How a generation of a barrier is named in sentences, and what a violation is about. */
import type { About } from '../finding.ts';

interface Transition {
  readonly barrier: string;
  readonly generation: number;
  readonly index: number;
}

export function generationOf({ barrier, generation }: Omit<Transition, 'index'>): string {
  return `generation ${generation} of barrier ${barrier}`;
}

export function aboutBarrier({ barrier, generation, index }: Transition): About {
  return { barrier, generation, entry: index };
}
