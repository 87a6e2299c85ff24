/**
 * Finds the edge of a window: the last value with which a run fails, and the first with which it does not.
 */
import type { ExperimentRun } from './experiment-runner.ts';

export interface Edge {
  readonly inside: number;
  readonly outside: number;
  /** The run with the value outside. */
  readonly experiment: ExperimentRun;
}

const STEP_GROWTH = 3;

/**
 * Searches whole numbers. Windows are mostly narrow, so the step begins at 1 and triples.
 * @param from a value that fails
 * @returns null if the run also fails at `limit`
 */
export function nearestEdge(
  from: number,
  limit: number,
  probe: (value: number) => ExperimentRun,
): Edge | null {
  const direction = Math.sign(limit - from);
  for (let inside = from, step = 1; inside !== limit; step *= STEP_GROWTH) {
    const outside = inside + direction * Math.min(step, Math.abs(limit - inside));
    const experiment = probe(outside);
    if (experiment.verdict !== 'failed')
      return narrowed({ inside, outside, experiment }, Infinity, halfway, probe);
    inside = outside;
  }
  return null;
}

/** @param middle the next value to try; null: the edge is narrow enough */
export function narrowed(
  from: Edge,
  runsMax: number,
  middle: (edge: Edge) => number | null,
  probe: (value: number) => ExperimentRun,
): Edge {
  let edge = from;
  let value = middle(edge);
  for (let runs = 0; runs < runsMax && value !== null; runs += 1) {
    const experiment = probe(value);
    edge =
      experiment.verdict === 'failed' ? { ...edge, inside: value } : { ...edge, outside: value, experiment };
    value = middle(edge);
  }
  return edge;
}

export function halfway({ inside, outside }: Edge): number | null {
  return Math.abs(outside - inside) > 1 ? Math.floor((inside + outside) / 2) : null;
}
