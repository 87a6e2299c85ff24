/** Converts a recorded run to the formats of other tools. */
import { chromeTrace } from '../../../reports/trace/chrome-trace.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { shivizLog } from '../../../reports/trace/shiviz.ts';
import type { Finding } from '../../../properties/finding.ts';
import { masked } from '../secrets/mask.ts';

/**
 * `chrome`: Trace Event Format, for Perfetto, speedscope and DevTools. `shiviz`: a log with vector clocks.
 */
export const exportFormats = ['chrome', 'shiviz'] as const;

export type ExportFormat = (typeof exportFormats)[number];

export function exportRun(format: ExportFormat, record: RunRecord, finding: Finding | null): string {
  return format === 'chrome'
    ? `${JSON.stringify(masked(chromeTrace(record, finding)))}\n`
    : shivizLog(record, finding);
}
