/** One small run of each main use, from end to end, with the installed package. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { installPackage, runWarm } from './installed-package.test-support.ts';

function project(files: Record<string, string>) {
  const folder = projectWith(files);
  installPackage(folder);
  return { folder, stormglass: (command: string) => runWarm(folder, command.split(' ')) };
}

test('a bug in Raft is found, shrunk, replayed and shown on a page', async () => {
  const { folder, stormglass } = project({});
  const ran = await stormglass('run planted/apply-reads-clock --seed 1 --workers 1');
  expect(ran).toMatchObject({ code: 1, out: expect.stringMatching(/✗ state-machine-safety —.*shrunk to/s) });

  const replay = /Replay: +npx stormglass (replay \S+shrunk\.json)/.exec(ran.out)![1]!;
  const replayed = await stormglass(`${replay} --report page.html`);
  expect(replayed).toMatchObject({ code: 1, out: expect.stringMatching(/^Same run: /) });
  expect(readFileSync(join(folder, 'page.html'), 'utf8')).toContain(
    'The same entries led to different states',
  );
});
