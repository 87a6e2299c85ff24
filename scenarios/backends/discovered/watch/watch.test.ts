import { expect, it } from 'vitest';
import { projectWith, runHosts } from '../../../../sim/programs/harness.test-support.ts';
import { watchServer } from './watch.test-support.ts';
import { Watch } from './watch.ts';

it('shows the lines of TypeScript, and no value of a variable', async () => {
  const { seen } = await watchServer(
    {
      'src/server.ts': `import { createServer } from 'node:http';
        interface Unused { name: string }
        createServer(({ headers }, res) => {
          const given: unknown = headers.authorization;
          if (given !== process.env.KEY && given !== 'Bearer ' + process.env.KEY && given !== 'open')
            res.writeHead(401);
          res.end();
        }).listen(3000);`,
      'package.json': '{ "type": "module" }',
    },
    [{ to: 'GET /', headers: { Authorization: 'guess' } }],
    { KEY: 'a long key' },
  );
  expect(seen[0]).toMatchObject({
    read: ['headers.authorization'],
    comparisons: [{ kind: 'equal', left: 'guess', right: 'open' }],
    line: 'src/server.ts:6',
  });
});

it('leaves an unwatched run of the same files as it was', async () => {
  const folder = projectWith({ 'main.cjs': `console.log(String((a) => a.b), JSON.parse('1'));` });
  const plain = await runHosts(folder, { api: 'main.cjs' });
  const watched = await runHosts(
    folder,
    { api: 'main.cjs' },
    { drive: (world) => new Watch().around(() => world.run()) },
  );
  expect(watched.lines).not.toEqual(plain.lines);
  expect(await runHosts(folder, { api: 'main.cjs' })).toEqual(plain);
});

it('runs a huge file as it is', async () => {
  const folder = projectWith({ 'main.cjs': `console.log(String((a) => a.b));${' '.repeat(1_000_000)}` });
  const { lines } = await runHosts(
    folder,
    { api: 'main.cjs' },
    { drive: (world) => new Watch().around(() => world.run()) },
  );
  expect(lines).toEqual(['(a) => a.b']);
});
