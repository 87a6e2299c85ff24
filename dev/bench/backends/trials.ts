/** The cost of a trial of `atomicCalls()`, beside that of its two requests. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKED_SECTION } from '../../../properties/data/checked.ts';
import { atomicCalls } from '../../../scenarios/backends/atomic/atomic-calls.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { market, timed } from './market.ts';
import type { Figure, Measured, Measuring } from '../section.ts';
import { figure, repeated, sized } from '../section.ts';

export const name = 'trials';
export const about =
  'The mended market with a table of old orders. "Trial" is a whole seed of atomicCalls(), divided by its trials. "Two requests" come from an ordinary seed without faults or properties. A trial should cost at most three times that, and at most 1.5 times as much with ten times the rows.';
export const needsFolder = true;

const SIZES = [10_000, 100_000];
const ORDINARY_MS = 60_000;

export async function measure(measuring: Measuring): Promise<Measured> {
  const figures: Figure[] = [];
  const violations = new Set<string>();
  for (const size of SIZES) {
    const label = `${size.toLocaleString('en')} rows`;
    const rows = join(measuring.folder, `${size}.sql`);
    writeFileSync(
      rows,
      `CREATE TABLE old_orders AS SELECT n, md5(n::text) FROM generate_series(1, ${sized(measuring, size)}) AS n;`,
    );
    const ordinary = market([rows], { properties: [], durationMs: sized(measuring, ORDINARY_MS) + 1_000 });
    const atomic = market([rows], { properties: [atomicCalls()], durationMs: ORDINARY_MS });
    const samples = await repeated(measuring, label, async () => {
      let requests = 0;
      const [, ordinaryUs] = await timed(() =>
        runSeed(ordinary, 1, { withTimeline: false, listener: { completed: () => void (requests += 1) } }),
      );
      const [{ counters, findings }, atomicUs] = await timed(() =>
        runSeed(atomic, 1, { withTimeline: false }),
      );
      if (findings.length > 0) violations.add(`${label}: the mended market has no race`);
      return {
        pairUs: (2 * ordinaryUs) / requests,
        trialUs: atomicUs / counters![CHECKED_SECTION]!['atomic-calls trials']!,
      };
    });
    figures.push(
      figure(`${size}-requests`, `${label}: two requests`, 'cpuUs', samples, ({ pairUs }) => pairUs),
      figure(`${size}-trial`, `${label}: trial`, 'cpuUs', samples, ({ trialUs }) => trialUs),
    );
  }
  return { figures, violations: [...violations] };
}
