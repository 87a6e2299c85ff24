/**
 * The pages of a campaign, opened in a browser from disk, with hostile texts in everything that its processes
 * name. `npm test` builds first.
 */
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installPackage, runCommand } from '../../cli/tests/installed-package.test-support.ts';
import { layOut } from '../../cli/tests/own-scenarios.test-support.ts';
import { chromiumPath, testBrowser, whySkipped } from './chromium.test-support.ts';

/** Ends elements, attributes, comments and strings. If any of it runs, it sets `window.struck`. */
const hostile =
  '</script></style>--><img src=x onerror="window.struck=1">\' " ` ${struck=1} \u0000\u001b[31m\u202e';

/** A process with hostile texts in its observations, messages and property. */
const source = `
import { property, scenario } from 'stormglass';
const hostile = ${JSON.stringify(hostile)};
// \`property()\` refuses such an id; a property is a plain object, and may have any.
const plain = property('plain', { sentence: hostile, start: () => 0,
  on: { [hostile]: (n, o, fail) => (n > 4 ? fail(hostile + 'x'.repeat(1_000_000)) : n + 1) } });
const bad = { ...plain, id: '__proto__' + hostile };
export default scenario({
  name: 'hostile', nodes: 2, durationMs: 2000, summary: hostile,
  process: (ports) => ({
    start() { ports.timers.set(0, ports.clock.monotonicUs() + 100_000); },
    receive() {},
    wake(key) {
      ports.timers.set(key, ports.clock.monotonicUs() + 100_000);
      ports.transport.send(1 - ports.node, { type: hostile, ['__proto__']: hostile });
      ports.emit({ kind: hostile, ['__proto__']: hostile, constructor: hostile, [hostile]: 'x'.repeat(100_000) });
    },
  }),
  properties: [bad],
});
`;

describe.skipIf(chromiumPath() === null)(`the pages of a campaign${whySkipped}`, () => {
  const browser = testBrowser();
  let folder = '';
  beforeAll(async () => {
    folder = layOut();
    installPackage(folder);
    writeFileSync(join(folder, 'own/hostile.mjs'), source);
    const words = ['run', '--scenario', 'own/hostile.mjs', '--seeds', '2', '--no-shrink'];
    const { code, err } = await runCommand(folder, [...words, '--reporter', 'html', '--out', 'out']);
    expect({ code, err }).toEqual({ code: 1, err: '' });
  });
  afterAll(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  test('link to the page of a violation and back, fetch nothing, and run no hostile text', async () => {
    const { page, requests, complaints } = await browser.openPage(join(folder, 'out/report.html'));
    const struck = (): Promise<unknown> => page.evaluate('window.struck');
    expect(await struck()).toBeUndefined();
    await page.click('a[href^="runs/"]');
    await page.waitForSelector('html[data-ready="true"] #top');
    expect(await struck()).toBeUndefined();
    expect(await page.textContent('#top')).toContain('<img src=x onerror=');
    await page.click('a[href="../report.html"]');
    await page.waitForSelector('main#campaign');
    expect(complaints).toEqual([]);
    const [run] = readdirSync(join(folder, 'out/runs'));
    expect(requests.map((url) => url.replace(/.*\/out\//, ''))).toEqual([
      'report.html',
      `runs/${run!}`,
      'report.html',
    ]);
  });

  test('stay small, and the page of the run replays', async () => {
    const [run] = readdirSync(join(folder, 'out/runs'));
    expect(run).toMatch(/^[a-z0-9_-]+\.html$/);
    for (const file of ['report.html', `runs/${run!}`]) {
      expect(statSync(join(folder, 'out', file)).size).toBeLessThan(1_000_000);
    }
    const { code, out } = await runCommand(folder, ['replay', `out/runs/${run!}`]);
    expect(out).toMatch(/^Same run: /);
    expect(code).toBe(1);
  });
});
