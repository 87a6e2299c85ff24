/** Decides which texts of `--ignore` name a finding. */
import type { Finding } from './finding.ts';

/** Those of the texts that a finding has in its property, its rule or its message. */
export function textsIn(
  { property, rule = '', message }: Finding,
  texts: readonly string[],
): readonly string[] {
  const wording = `${property}: ${rule}: ${message}`;
  return texts.filter((text) => wording.includes(text));
}
