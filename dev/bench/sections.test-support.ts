import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { style } from '../../reports/words/style.ts';
import { coreSections } from './core-sections.ts';
import { toBenchDocument } from './document.ts';
import { usualSettings } from './section.ts';
import type { Measured, Measuring, Section } from './section.ts';
import { allSections } from './sections.ts';
import { formatSection } from './table.ts';

/** Each of these takes seconds, however little it measures. */
export const slowSections = allSections.filter(({ name }) =>
  [
    'services',
    'stores',
    'trials',
    'campaign',
    'replication',
    'checkers',
    'checker',
    'transactions',
    'checker-grid',
    'checker-techniques',
    'shrink',
    'accounts',
    'etcd',
    'many-keys',
  ].includes(name),
);

/** A hundredth of the work, measured once. */
export function small(change: Partial<Measuring> = {}): Measuring {
  const { signal: stop } = new AbortController();
  return {
    ...usualSettings,
    repeats: 1,
    seeds: 5,
    work: 0.01,
    folder: '',
    stop,
    onProgress: () => {},
    ...change,
  };
}

function documentOf(section: Section, measured: Measured): { readonly sections: { [name: string]: object } } {
  const identity = { version: '1.2.3', commit: 'unknown', node: '20.0.0' };
  const facts = { identity, cpu: 'a processor', cores: 2, repeats: 1, seeds: 5 };
  return toBenchDocument(facts, new Map([[section, measured]])) as ReturnType<typeof documentOf>;
}

/** Tests the form of the results, never the speed. */
export function testSections(sections: readonly Section[]): void {
  test.each(sections)(
    '$name has figures, a table within 80 columns and a part of the document',
    async (section) => {
      const progress: string[] = [];
      const onProgress = (text: string): void => void progress.push(text);
      const own = mkdtempSync(join(tmpdir(), 'stormglass-section-'));
      onTestFinished(() => rmSync(own, { recursive: true, force: true }));
      // The others measure ten times as much.
      const work = coreSections.includes(section) ? 0.01 : 0.001;
      const measured = await section.measure(small({ folder: own, work, onProgress }));
      const { figures = [], distributions = [], notes = [], violations = [] } = measured;
      expect(violations).toEqual([]);
      expect(figures.length + distributions.length + notes.length).toBeGreaterThan(0);
      for (const { id, unit, spread } of figures) {
        expect(spread.samples, id).toBeGreaterThan(0);
        expect(Number.isFinite(spread.median), id).toBe(true);
        // A small share can be below the noise, two followers may commit while the leader's own disk stalls,
        // and some bugs need no fault.
        const mayBeNothing =
          unit === 'percentOfRun' || unit === 'leftAfterShrinking' || id.endsWith('-fsyncs');
        if (!mayBeNothing) expect(spread.median, id).toBeGreaterThan(0);
      }
      const ids = [...figures, ...distributions].map(({ id }) => id);
      expect(new Set(ids).size).toBe(ids.length);
      const lines = formatSection(section, measured, style(false));
      expect(lines[0]).toBe(section.name);
      for (const { label } of [...figures, ...distributions])
        expect(lines.join('\n')).toContain(`  ${label} `);
      for (const line of lines) expect(line.length, line).toBeLessThanOrEqual(80);
      expect(documentOf(section, measured).sections[section.name]).toMatchObject({ violations: [] });
      expect(progress.length).toBeGreaterThan(0);
    },
  );
}
