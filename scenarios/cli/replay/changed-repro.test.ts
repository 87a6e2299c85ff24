/** Replays of a run that is not the one that was found. `npm test` builds first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-changed-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function stormglass(line: string) {
  const { code, out, err } = await runCommand(folder, line.split(' '));
  return { code, text: (out + err).replace(/\s+/g, ' ') };
}

/**
 * Several mistakes break one rule: the fourth boot of a server, a restart within the first 400 ms, and one of
 * the settings that seeds draw. Each version has some of them.
 */
const counter = (mistakes: string) => `
import { crashes, pauses, property, scenario } from 'stormglass';
export default scenario({
  name: 'counter', nodes: 2, durationMs: 20_000,
  process: {
    name: 'counter',
    configure: (random) => random.between(0, 3),
    process: ({ emit }, setting) => ({ start: () => emit({ kind: 'began', setting }), wake() {}, receive() {} }),
  },
  faults: [crashes({ everyMs: [100, 3_000], downMs: [10, 20] }), pauses({ everyMs: [1_000, 2_000] })],
  properties: [property('keeps-state', { scope: 'node', start: () => 0, on: { began(boots, { setting }, fail, { at }) {
    const isEarly = boots === 1 && at < 400_000;
    if (${mistakes}) fail(boots < 3 ? 'Lost at the start.' : 'Lost in the fourth boot.');
    return boots + 1;
  } } })],
});`;

beforeAll(() => {
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'both.mjs'), counter('isEarly || boots === 3'));
  // Only another seed's plan has the setting with which the first boot fails.
  writeFileSync(join(folder, 'sized.mjs'), counter('boots === 3 || (boots === 0 && setting === 0)'));
  writeFileSync(join(folder, 'late.mjs'), counter('boots === 3'));
  writeFileSync(join(folder, 'mended.mjs'), counter('false'));
  installPackage(folder);
});

describe('a shrunk run with another cause', () => {
  const shrunk = 'stormglass-out/counter-1.shrunk.json';

  test('says which seed it came from, and keeps the original violation', async () => {
    const { text } = await stormglass('run --scenario sized.mjs --seed 1 --workers 1 --out sized');
    expect(text).toMatch(/Lost at the start\..* shrunk to 0 of \d+ faults/);
    expect(text).toMatch(/made from seed \d+,.* Seed 1 itself failed with: Lost in the fourth boot\./);
  });

  test('passes only if the original run passes, too, even without its repro', async () => {
    const { text } = await stormglass('run --scenario both.mjs --seed 1 --workers 1');
    expect(text).toMatch(/Lost at the start\..* shrunk to 1 of \d+ faults/);
    const half = await stormglass(`replay ${shrunk} --scenario late.mjs`);
    expect(half).toMatchObject({
      code: 1,
      text: expect.stringMatching(/passes now.* still fails: .* fourth boot/),
    });
    rmSync(join(folder, 'stormglass-out/counter-1.json'));
    expect((await stormglass(`replay ${shrunk} --scenario late.mjs`)).code).toBe(1);
    const whole = await stormglass(`replay ${shrunk} --scenario mended.mjs --other-seeds 3`);
    expect(whole).toMatchObject({
      code: 0,
      text: expect.stringMatching(/whole run is missing.* passes, too/),
    });
  });
});

describe('a changed plan', () => {
  const whole = 'stormglass-out/counter-1.json';
  beforeAll(() => stormglass('run --scenario late.mjs --seed 1 --workers 1 --no-shrink'));

  test.each([whole, 'counter --scenario late.mjs --seed 1'])(
    'replay %s --without says whether the violation remains',
    async (what) => {
      const remains = await stormglass(`replay ${what} --without pause`);
      expect(remains.text).toMatch(
        /The run lacks \d+ of its faults, and it still violates.* Replay: .* --without pause/,
      );
      const passes = await stormglass(`replay ${what} --without crash --without power-cut --other-seeds 3`);
      expect(passes.text).toMatch(/The run lacks \d+ of its faults, and it passes now.* None of 3 runs/);
      expect([remains.code, passes.code]).toEqual([1, 0]);
    },
  );

  test('an unknown fault is refused with the list of those that struck', async () => {
    const { code, text } = await stormglass(`replay ${whole} --without storm`);
    expect([code, text]).toEqual([2, expect.stringMatching(/BAD_WITHOUT .* --without \d+ pause \(n\d\) at/)]);
  });

  test('an edited repro gets its verdict, and one that is only formatted is the same run', async () => {
    const repro = JSON.parse(readFileSync(join(folder, whole), 'utf8'));
    const { seed, ...rest } = repro.plan.world;
    const write = (world: object) =>
      writeFileSync(
        join(folder, 'edited.json'),
        JSON.stringify({ ...repro, plan: { ...repro.plan, world } }, null, 4),
      );
    write({ ...rest, seed });
    expect((await stormglass('replay edited.json')).text).toContain('Same run');
    write({ ...rest, seed, episodes: [] });
    expect(await stormglass('replay edited.json --other-seeds 0')).toMatchObject({
      code: 0,
      text: expect.stringContaining('The repro was edited, and it passes now'),
    });
  });
});

test('without time, the finding says that it is not shrunk, and still gets its page', async () => {
  const { text } = await stormglass(
    'run --scenario late.mjs --seed 1 --workers 1 --shrink-time 1ms --reporter terminal,html',
  );
  expect(text).toMatch(/not shrunk This is the whole run, because shrinking reached its time/);
  expect(text).toContain('runs/counter-1-keeps-state.html');
});
