/**
 * Converts the figures to a JSON document. Field names end in their units. Under `schema` 1, existing fields
 * keep their names and meanings.
 */
import type { BuildIdentity } from '../../scenarios/engine/project/build-identity.ts';
import type { Distribution, Figure, Measured, Section } from './section.ts';

/** Facts about the whole run. */
export interface RunFacts {
  readonly identity: BuildIdentity;
  /** Model name of the processor. */
  readonly cpu: string;
  readonly cores: number;
  readonly repeats: number;
  readonly seeds: number;
}

/**
 * `{ schema, version, commit, node, machine, repeats, seeds,
 * held, sections: { NAME: { about, figures, distributions, notes?, violations } } }`
 */
export function toBenchDocument(
  { identity, cpu, cores, repeats, seeds }: RunFacts,
  results: ReadonlyMap<Section, Measured>,
): object {
  const sections = [...results].map(([{ name, about }, measured]) => {
    const { figures = [], distributions = [], notes, violations = [] } = measured;
    return [
      name,
      {
        about,
        figures: figures.map(toDocument),
        distributions: distributions.map(ofWorlds),
        ...(notes !== undefined && { notes }),
        violations,
      },
    ];
  });
  return {
    schema: 1,
    ...identity,
    machine: { cpu, cores },
    repeats,
    seeds,
    held: [...results.values()].every(({ violations = [] }) => violations.length === 0),
    sections: Object.fromEntries(sections) as object,
  };
}

/** `{ id, label, virtualMs: { samples, min … max }, missed, histogram: [{ fromMs, toMs, worlds }] }` */
function ofWorlds({ id, label, virtualMs, missed, histogramMs }: Distribution): object {
  const histogram = histogramMs.map(({ from, to, count }) => ({ fromMs: from, toMs: to, worlds: count }));
  return { id, label, virtualMs, missed, histogram };
}

/**
 * The name of the unit is the key of the spread: `{ id, label, pairsPerSecond: { samples, min, p25, median,
 * p75, max } }`.
 */
function toDocument({ id, label, unit, spread }: Figure): object {
  return { id, label, [unit]: spread };
}
