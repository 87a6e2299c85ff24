/** The example of docs/backends/start.md. `.ci/install` runs its commands that install the package. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { withRealServer } from '../../../sim/programs/servers/postgres/testing/real-server.test-support.ts';
import { root } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import {
  chromiumPath,
  testBrowser,
  whySkipped,
} from '../../../scenarios/engine/page/chromium.test-support.ts';
import { scriptRunner } from '../../programs/real-servers.test-support.ts';
import { expectCaptures } from '../captures.test-support.ts';
import { ampleTime, markedBlocks, projectOf, readPage } from '../manual.test-support.ts';
import { expectPicture } from '../pictures.test-support.ts';

/** These pages show the race that the example has. */
const guides = ['docs/backends/start.md', 'docs/backends/checks.md'];
const project = projectOf([], ['express', 'pg', '@electric-sql']);
const browser = testBrowser();
const at = (name: string): string => join(project.folder, name);

beforeAll(() => {
  rmSync(at('stormglass.config.mjs'));
  cpSync(join(root, 'dev/examples/club'), project.folder, { recursive: true });
  project.write('.nvmrc', '20\n');
});

test('init app and run find the race of the club, and show tries fixes and writes its script', async () => {
  const commands = markedBlocks('commands', readPage('backends/start')).get('backend')!;
  const [init, run] = commands.match(/(?<=^npx stormglass )[^#\n]*[^#\s]/gm)!;
  expect(await project.run(init)).toMatchObject({ code: 0 });
  const { code, out } = await project.run(`${run!} ${ampleTime}`);
  expectCaptures(guides, `npx stormglass ${run!}`, out);
  expect(code).toBe(1);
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
