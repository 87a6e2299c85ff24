/** Opens the repro files of schema 1, which the releases up to 0.10.0 wrote. */
import type { RunHosts } from '../../properties/run/hosts.ts';
import { changedAt, isFields, renamedAt, type Fields } from './json-paths.ts';
import { renamedSections } from './migration.ts';
import { hasOnlySentences, timelinesWithFacts, type Timelines } from './sentences.ts';

interface StoredRepro {
  readonly version: string;
  readonly plan: { readonly world: RunHosts };
  readonly explained?: Timelines | undefined;
}

export function reshapeRepro(data: unknown): unknown {
  if (!isFields(data) || data['schema'] !== 1) return data;
  let repro: unknown = { ...data, schema: 2 };
  repro = renamedAt(repro, ['explained'], { story: 'timeline' });
  return changedAt(repro, ['plan'], (plan) => withSeeks(reshapePlan(plan) as Fields, data));
}

/**
 * A plan names the findings that its run has ignored by parts of their messages, and up to 0.9 those had
 * other words. So a run of programs also goes past the findings of other properties than its violation's.
 */
function withSeeks(plan: Fields, { version, violation }: Fields): Fields {
  const hadOtherWords = typeof version === 'string' && /^0\.[0-9]\./.test(version);
  if (!hadOtherWords || plan['ignore'] === undefined || !isFields(violation)) return plan;
  return { seeks: { property: violation['property'], past: [] }, ...plan };
}

export function completeRepro<Repro extends StoredRepro>(repro: Repro): Repro {
  const { explained, plan } = repro;
  if (explained === undefined || !hasOnlySentences(repro)) return repro;
  return { ...repro, explained: timelinesWithFacts(explained, plan.world) };
}

function reshapePlan(stored: unknown): unknown {
  let plan = renamedAt(stored, [], { isUnjudged: 'isUnchecked' });
  plan = renamedAt(plan, ['counters'], renamedSections);
  return renamedAt(plan, ['world', 'phases'], { weatherUs: 'faultPhaseUs' });
}
