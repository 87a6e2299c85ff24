/**
 * The core checks its whole state only after a share of its inputs. If such a check fails, the run is
 * repeated with a check after each input since the last good one, so that the finding names the right input.
 */
import type { Finding } from '../../../../properties/finding.ts';
import type { SeedResult } from '../run-contract.ts';
import type { Run } from '../system-runtime.ts';
import { repeating } from './further-options.ts';

const isOfInvariants = ({ property }: Finding): boolean => property === 'invariants-hold';

export function withFirstBreach(run: Run, result: SeedResult, runOnce: (run: Run) => SeedResult): SeedResult {
  const sampled = result.findings.find(isOfInvariants);
  const [lastGood, broken] = sampled?.evidence ?? [];
  if (lastGood === undefined || broken === undefined) return result;
  const options = { ...repeating(run.options), checksAllFromUs: lastGood.at };
  const exact = runOnce({ ...run, options }).findings.find(isOfInvariants);
  return { ...result, findings: result.findings.map((one) => (one === sampled ? (exact ?? one) : one)) };
}
