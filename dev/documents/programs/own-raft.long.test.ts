import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copyRaftTo } from '../../programs/rafts/rafts.test-support.ts';
import { markedBlocks, projectOf, readPage } from '../manual.test-support.ts';
import { raftProject } from './own-raft.test-support.ts';

describe('the two commands', () => {
  const project = projectOf(['protocols/raft']);

  test('find the mistake that the page shows', async () => {
    copyRaftTo(project.folder);
    rmSync(join(project.folder, 'stormglass.config.mjs'));
    project.write(
      'server.js',
      `const PEERS = '1@localhost:7101,2@localhost:7102,3@localhost:7103';
      Object.assign(process.env, { ID: process.env.PORT.at(-1), PEERS, MISTAKE: 'commits-early' });
      await import('./server.mjs');`,
    );
    const commands = markedBlocks('commands', readPage('protocols/raft')).get('own-raft')!;
    const [init, run] = commands.replaceAll('\\\n', '').replaceAll('npx stormglass ', '').split('\n');
    project.expectPrinted('npx stormglass init raft --node …', (await project.run(init!)).out);
    const { code, out } = await project.run(`${run} --no-shrink --fail-fast --workers 1`);
    project.expectPrinted('npx stormglass run --no-shrink', out);
    expect(code).toBe(1);
  });
});

describe('the example', () => {
  const project = raftProject();

  test('fails as its recipe shows, and passes with its fix', async () => {
    await project.expectAsShown('run --seeds 1', 1);
    project.mend();
    await project.expectToHold('stormglass/raft.scenario.ts', 10);
  });
});
