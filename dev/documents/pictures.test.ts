/** The other pictures need long runs: see the long tests of this folder. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { describe, expect, test } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import {
  chromiumPath,
  fragmentOf,
  testBrowser,
  whySkipped,
} from '../../scenarios/engine/page/chromium.test-support.ts';
import { isRenewing } from './captures.test-support.ts';
import { copiesScenario } from './copies-scenario.test-support.ts';
import { projectOf, recipe } from './manual.test-support.ts';
import { expectPicture, textPathOf } from './pictures.test-support.ts';

const project = projectOf(['../README', recipe('jepsen-history'), 'histories/transactions']);
const browser = testBrowser();

describe.skipIf(chromiumPath() === null)(`the picture${whySkipped}`, () => {
  test('of the linearizability report has the text of its page', async () => {
    // The README's command writes this repro, but shrinks for a quarter of a minute.
    const repro = 'stale-read-2.shrunk.json';
    project.write(
      `stormglass-out/${repro}`,
      readFileSync(join(import.meta.dirname, 'pictures', repro), 'utf8'),
    );
    const { code, out } = await project.run(
      `replay stormglass-out/${repro} --report finding-1.html --no-what-if`,
    );
    expect(code, out).toBe(1);
    await expectPicture(browser, 'linearizability', join(project.folder, 'finding-1.html'), 1_040);
  });

  test('of a history with faults has the text of its page', async () => {
    await project.expectAsShown('check partition.edn --out out', 1);
    await expectPicture(browser, 'history-faults', join(project.folder, 'out/partition.edn.html'), 800);
  });

  test('of a cycle of transactions has the text of its page', async () => {
    await project.expectAsShown('check skew.jsonl --out out', 1);
    await expectPicture(browser, 'cycle', join(project.folder, 'out/skew.jsonl.html'), 760);
  });

  test('of the states of a protocol has the text of its page, at the step that shortens a log', async () => {
    project.write('copies.ts', copiesScenario);
    const { code, out } = await project.run(
      'replay copies --scenario copies.ts --seed 1 --report states.html --no-what-if',
    );
    expect(code, out).toBe(1);
    const file = join(project.folder, 'states.html');
    const { page, complaints } = await browser.openPage(file);
    await page.locator('#replicas tr', { hasText: 'log' }).locator('td').nth(1).getByRole('link').click();
    await page.waitForSelector('#replicas del');
    expect(await page.locator('#replicas td.changed code').allInnerTexts()).toEqual(['[e1, e2, e3] → [e1]']);
    expect(complaints).toEqual([]);
    await expectPicture(browser, 'states', file, 640, await fragmentOf(page));
  });

  test("of the README's first screen has the commands for a clone, and the table of rules", async () => {
    const styleSheet = createRequire(import.meta.url).resolve(
      'github-markdown-css/github-markdown-light.css',
    );
    const style = `${readFileSync(styleSheet, 'utf8')} body.markdown-body { width: 838px; margin: 32px auto }`;
    const body = new MarkdownIt({ html: true }).render(readFileSync(join(root, 'README.md'), 'utf8'));
    cpSync(join(root, 'docs/pictures'), join(project.folder, 'docs/pictures'), { recursive: true });
    project.write(
      'readme.html',
      `<!doctype html><meta charset="utf-8"><style>${style}</style><body class="markdown-body">${body}`,
    );
    const screen = { width: 1280, height: 800, scripts: false };
    const { page } = await browser.openPage(join(project.folder, 'readme.html'), screen);
    const commands = page.locator('pre').first();
    expect(await commands.innerText()).toMatch(/^npm ci && npm start .*\nnpm ci && npm test /);
    for (const part of [commands, page.locator('table').first()]) {
      const box = (await part.boundingBox())!;
      expect(box.y + box.height).toBeLessThan(screen.height);
    }
    if (isRenewing)
      await page.screenshot({ path: join(import.meta.dirname, 'pictures/readme.png'), fullPage: true });
  });
});

test.each(readdirSync(join(root, 'docs/pictures')))('%s has a text, without a comment on its bug', (file) => {
  const text = readFileSync(textPathOf(file.replace(/\.png$/, '')), 'utf8');
  expect(text).toContain('Stormglass');
  expect(text).not.toMatch(/(\/\/|\/\*|--) .*\b(mistake|bug|wrong|race)/i);
});
