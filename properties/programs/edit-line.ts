/** The line of a finding whose requests need an account that no request could make. */
import type { Finding } from '../finding.ts';

/** @param titles of the edits. Without any, the finding stays as it is */
export function withEditLine(finding: Finding, titles: readonly string[]): Finding {
  const { details = [] } = finding;
  if (titles.length === 0 || finding.editLine !== undefined) return finding;
  const line = `It needs an account that was changed in the simulated database: ${titles.join('; ')}.`;
  return {
    ...finding,
    details: [...details, line],
    editLine: line,
  };
}
