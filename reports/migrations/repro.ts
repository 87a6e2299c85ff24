/** Opens the repro files of earlier releases. Those up to 0.10.0 have schema 1. */
import type { RunHosts } from '../../properties/run/hosts.ts';
import { changedAt, isFields, renamedAt, type Fields } from './json-paths.ts';
import { unrecordedCommandOf } from './machine-topics.ts';
import { renamedSections } from './migration.ts';
import { isUpTo } from './releases.ts';
import { hasOnlySentences, timelinesWithFacts, type Timelines } from './sentences.ts';
import { withKindOfTrial } from './trials.ts';
import { withInexactLines } from './wrong-lines.ts';

interface StoredRepro {
  readonly version: string;
  readonly plan: { readonly world: RunHosts };
  readonly violation: Fields;
  readonly explained?: Timelines | undefined;
}

export function reshapeRepro(data: unknown): unknown {
  if (!isFields(data) || data['schema'] !== 1) return data;
  let repro = withKindOfTrial({ ...data, schema: 2 });
  repro = renamedAt(repro, ['explained'], { story: 'timeline' });
  return changedAt(repro, ['plan'], (stored) => {
    const plan = reshapePlan(isUpTo(6, data) ? withInexactLines(stored) : stored) as Fields;
    const { violation } = data;
    if (!isFields(violation)) return plan;
    const seeking = isUpTo(9, data) ? withSeeks(plan, violation) : plan;
    return isUpTo(8, data) ? withLikeness(seeking, violation) : seeking;
  });
}

/**
 * A plan names the findings that its run has ignored by parts of their messages, and up to 0.9.0 those had
 * other words. So a run of programs also goes past the findings of other properties than its violation's.
 */
function withSeeks(plan: Fields, { property }: Fields): Fields {
  return plan['ignore'] === undefined ? plan : { seeks: { property, past: [] }, ...plan };
}

/**
 * A plan names the findings that its run has gone past by their ids, and up to 0.8.0 those were computed in
 * other ways. So the run also goes past each finding that is unlike its violation.
 */
function withLikeness(plan: Fields, { property, rule, topic, details, mistake }: Fields): Fields {
  return changedAt(plan, ['seeks'], (seeks) =>
    Array.isArray(seeks['past']) && seeks['past'].length > 0
      ? { ...seeks, like: { property, rule, topic, details, mistake } }
      : seeks,
  ) as Fields;
}

export function completeRepro<Repro extends StoredRepro>(stored: Repro): Repro {
  const topic = unrecordedCommandOf(stored);
  const repro = topic === undefined ? stored : { ...stored, violation: { ...stored.violation, topic } };
  const { explained, plan } = repro;
  if (explained === undefined || !hasOnlySentences(repro)) return repro;
  return { ...repro, explained: timelinesWithFacts(explained, plan.world) };
}

function reshapePlan(stored: unknown): unknown {
  let plan = renamedAt(stored, [], { isUnjudged: 'isUnchecked' });
  plan = renamedAt(plan, ['counters'], renamedSections);
  return renamedAt(plan, ['world', 'phases'], { weatherUs: 'faultPhaseUs' });
}
