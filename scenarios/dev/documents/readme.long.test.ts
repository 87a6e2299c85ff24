/** The commands of README.md, in their order. `.ci/install` runs those that install the package. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { withRealServer } from '../../../sim/servers/postgres/testing/real-server.test-support.ts';
import { root } from '../../cli/installed-package.test-support.ts';
import { chromiumPath, testBrowser, whySkipped } from '../../engine/page/chromium.test-support.ts';
import { scriptRunner } from '../programs/real-servers.test-support.ts';
import { expectCaptures, isRenewing } from './captures.test-support.ts';
import { ampleTime, markedBlocks, projectOf } from './manual.test-support.ts';
import { expectPicture } from './pictures.test-support.ts';

const readme = readFileSync(join(root, 'README.md'), 'utf8');
/** These pages go on with the race that the README finds. */
const guides = ['docs/backends/start.md', 'docs/backends/checks.md'];
const project = projectOf([], ['express', 'pg', '@electric-sql']);
const withoutScenarios = projectOf(['../README']);
const browser = testBrowser();
const at = (name: string): string => join(project.folder, name);

/** Runs the commands of Stormglass in a block, and checks their captures. Returns their exit codes. */
async function follow(block: string, where = project): Promise<(number | null)[]> {
  const commands = markedBlocks('commands', readme)
    .get(block)!
    .match(/(?<=^npx stormglass )[^#\n]*/gm)!;
  const codes = [];
  for (const command of commands.map((one) => one.trim())) {
    const { code, out } = await where.run(command.startsWith('run') ? `${command} ${ampleTime}` : command);
    const name = `npx stormglass ${command}`;
    if (markedBlocks('capture', readme).has(name)) expectCaptures(['README.md', ...guides], name, out);
    codes.push(code);
  }
  return codes;
}

beforeAll(() => {
  rmSync(at('stormglass.config.mjs'));
  cpSync(join(root, 'scenarios/dev/examples/club'), project.folder, { recursive: true });
  project.write('.nvmrc', '20\n');
});

test('init app and run find the race of the club, and show tries fixes and writes its script', async () => {
  expect(await follow('backend')).toEqual([0, 1]);
  const tryFixes = 'show 1 --try-fixes';
  expectCaptures(guides, `npx stormglass ${tryFixes}`, (await project.run(tryFixes)).out);
  expect(await project.run('show 1 --emit script=race.mjs')).toMatchObject({ code: 0 });
});

describe.skipIf(chromiumPath() === null)(`the picture${whySkipped}`, () => {
  test('of the race has the text of its page', async () => {
    expect(await project.run('show 1 --open')).toMatchObject({ code: 0 });
    await expectPicture(browser, 'race', at('stormglass-out/finding-1.html'), 762);
  });
});

withRealServer((postgres) => {
  test('has that race, too', async () => {
    await postgres.run('psql', '-f', at('migrations/001-members.sql'));
    const port = await postgres.run('printenv', 'PGPORT');
    const application = { file: at('server.js'), env: (DATABASE_URL: string) => ({ DATABASE_URL }) };
    const variables = { RACE_POSTGRES_URL: `postgres://postgres@127.0.0.1:${port}/postgres` };
    const { code, out } = await (await scriptRunner(at('race.mjs'), application, variables))();
    expectCaptures(guides, 'node race.mjs --yes', out);
    expect(code).toBe(1);
  });
});

test('the scenario with the planted bug fails, replays and gets a page', async () => {
  expect(await follow('run', withoutScenarios)).toEqual([1]);
  expect(await follow('replay', withoutScenarios)).toEqual([1, 0]);
  const out = join(withoutScenarios.folder, 'stormglass-out');
  // pictures.test.ts makes the same picture from a copy, because it has no time to shrink.
  const repro = 'stale-read-2.shrunk.json';
  if (isRenewing) cpSync(join(out, repro), join(import.meta.dirname, 'pictures', repro));
  if (chromiumPath() !== null)
    await expectPicture(browser, 'linearizability', join(out, 'finding-1.html'), 1_040);
});

test('the scenario passes without the planted bug', async () => {
  withoutScenarios.change('stale-read.ts', ', roundConfirmsRead: () => true', '', 'correct.ts');
  await withoutScenarios.expectToHold('correct.ts', 20);
});

test('the line for CI writes its reports', async () => {
  const [, command] = /^- run: npx stormglass (.*)$/m.exec(readme)!;
  expect(await withoutScenarios.run(command!.replace(/--seeds \d+/, '--seeds 1'))).toMatchObject({ code: 0 });
  expect(readFileSync(join(withoutScenarios.folder, 'stormglass-out/junit.xml'), 'utf8')).toContain(
    'linearizable-register',
  );
});
