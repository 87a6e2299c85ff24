import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { property } from '../../../../properties/fold.ts';
import { scenario } from '../../scenario.ts';
import type { Scenario } from '../../../engine/author/scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runAloud } from '../../../engine/run/run-aloud.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { services } from '../services.ts';

const { now } = Date;
let from = '';
beforeAll(() => void (from = mkdtempSync(join(tmpdir(), 'listeners-'))));
afterAll(() => rmSync(from, { recursive: true }));

// eslint-disable-next-line no-console
const show = (...words: unknown[]): void => console.log(...words);

/** A world whose program prints 1, and then 2. */
function world(): Scenario {
  writeFileSync(join(from, 'program.cjs'), 'console.log(1); setTimeout(() => console.log(2), 50);');
  const watching = property('watching', {
    scope: 'world',
    start: () => 0,
    on: {
      printed: (count) => {
        show('property', count + 1);
        return count + 1;
      },
    },
  });
  const process = services({ program: './program.cjs' }, { from });
  return scenario({ name: 'watched', nodes: 1, durationMs: 1_000, properties: [watching], process });
}

test('what watches a program prints to the real console, reads the real clock, and may use promises and timers', async () => {
  const printed = vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  const startedAt = now();
  const heard: string[] = [];
  const timers: Promise<void>[] = [];
  const listener = {
    async printed({ text }: { text?: unknown }, { at }: { at: number }) {
      show('listener', text);
      expect(Date.now()).toBeGreaterThanOrEqual(startedAt);
      await null;
      expect(Date.now()).toBeGreaterThanOrEqual(startedAt);
      heard.push(`${String(text)} ${at < 50_000 ? 'at first' : 'later'}`);
      timers.push(new Promise((resolve) => setTimeout(resolve, 1)));
    },
  };
  const { findings } = await inMacrotask(() => runAloud(world(), 1, { listener }));
  const lines = printed.mock.calls.map(([line]) => String(line).trimEnd());
  printed.mockRestore();
  expect(findings).toEqual([]);
  expect(lines).toEqual(['property 1', 'listener 1', 'property 2', 'listener 2']);
  expect(heard).toEqual(['1 at first', '2 later']);
  await Promise.all(timers);
});

test('an error of a listener is thrown by runSeed, and is no violation of the program', async () => {
  const printed = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const listener = {
    printed() {
      throw new Error('a mistake of the listener');
    },
  };
  await expect(inMacrotask(() => runSeed(world(), 1, { listener }))).rejects.toThrow(
    'a mistake of the listener',
  );
  printed.mockRestore();
});
