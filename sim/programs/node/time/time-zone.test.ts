import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram } from '../../harness.test-support.ts';
import { linesOnNode } from '../../same-as-node.test-support.ts';
import { dates } from './dates.test-support.ts';

test.each(['UTC', 'Europe/Berlin', 'America/Los_Angeles', 'Australia/Lord_Howe'])(
  'a service with TZ=%s has the dates of Node in that zone',
  async (TZ) => {
    const folder = folderWith({ 'dates.mjs': dates });
    const { lines } = await runHosts(folder, { app: { file: 'dates.mjs', env: { TZ } } });
    expect(lines).toEqual(linesOnNode(folder, 'dates.mjs', { LANG: 'en_US.UTF-8', TZ }));
  },
);

test('a TZ that a program sets, and that names no zone, is refused by name', async () => {
  await expect(runProgram(`process.env.TZ = 'JST-9'; new Date().getHours();`)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('The time zone "JST-9" cannot be simulated'),
  });
});
