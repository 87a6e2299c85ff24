/**
 * Orders the findings of one run. The first is the headline: it gets the repro, the timeline and the page.
 *
 * The most specific finding is the one that locates the mistake most exactly:
 *
 * 1. A wrong value in one field of a response comes first. Other checks may have reasoned from that value: if
 *    a lock miscounts its holdings, a check of its lease may fail although the lease is right.
 * 2. Broken rules follow in the order in which they broke, because the first may have caused the others.
 * 3. Last comes a response that merely is not linearizable, if a broken rule has ended the run.
 */
import type { Finding } from '../../../properties/finding.ts';
import { wrongValuesOf } from '../../../properties/history/linearizability/explain/compare-response.ts';
import { detailOf } from '../../../properties/finding.ts';

/**
 * The headline names the other findings. A wrong response that was found beside another violation gets no
 * report of its own unless it is the headline, so the headline also keeps its sentence.
 * @param findings in the order in which they were found
 */
export function headlineFirst(findings: readonly Finding[]): readonly Finding[] {
  const [headline, ...others] = findings.toSorted((a, b) => exactnessOf(b) - exactnessOf(a));
  if (headline === undefined || others.length === 0) return findings;
  const alsoViolated = others.map(({ property, headline: sentence, isBesideAnother }) =>
    isBesideAnother === true && sentence !== undefined ? { property, sentence } : { property },
  );
  return [{ ...headline, alsoViolated }, ...others.filter(({ isBesideAnother }) => isBesideAnother !== true)];
}

function exactnessOf(finding: Finding): number {
  if (wrongValuesOf(detailOf(finding, 'history')?.fields ?? []).length > 0) return 2;
  return finding.isBesideAnother === true ? 0 : 1;
}

/**
 * If only known findings have ended a run, the run stays known. A wrong response that was found beside them
 * may be the same bug under a better name, so it counts only if it is known, too.
 */
export function withoutNewsOfKnown(
  findings: readonly Finding[],
  isKnown: (finding: Finding) => boolean,
): readonly Finding[] {
  const ending = findings.filter(({ isBesideAnother }) => isBesideAnother !== true);
  return ending.length > 0 && ending.every(isKnown) ? findings.filter(isKnown) : findings;
}
