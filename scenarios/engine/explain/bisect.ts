/**
 * Finds the edge of a window: the last value with which a run fails, and the first with which it does not.
 */
import type { Trial } from './lab.ts';

export interface Edge {
  readonly inside: number;
  readonly outside: number;
  /** The run with the value outside. */
  readonly trial: Trial;
}

/**
 * Among whole numbers. Windows are mostly narrow, so the steps begin small and double.
 * @param from a value that fails
 * @returns null if the run also fails at `limit`
 */
export function nearestEdge(from: number, limit: number, probe: (value: number) => Trial): Edge | null {
  const direction = Math.sign(limit - from);
  for (let inside = from, step = 1; inside !== limit; step *= 3) {
    const outside = inside + direction * Math.min(step, Math.abs(limit - inside));
    const trial = probe(outside);
    if (trial.verdict !== 'failed') return narrowed({ inside, outside, trial }, Infinity, halfway, probe);
    inside = outside;
  }
  return null;
}

/** @param middle the next value to try; null: the edge is narrow enough */
export function narrowed(
  from: Edge,
  runsMax: number,
  middle: (edge: Edge) => number | null,
  probe: (value: number) => Trial,
): Edge {
  let edge = from;
  for (
    let runs = 0, value = middle(edge);
    runs < runsMax && value !== null;
    runs += 1, value = middle(edge)
  ) {
    const trial = probe(value);
    edge = trial.verdict === 'failed' ? { ...edge, inside: value } : { ...edge, outside: value, trial };
  }
  return edge;
}

export function halfway({ inside, outside }: Edge): number | null {
  return Math.abs(outside - inside) > 1 ? Math.floor((inside + outside) / 2) : null;
}
