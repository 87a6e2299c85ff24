/** The shards of docs/testbed/ci.md add up to one campaign. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { markedBlocks, projectOf, readPage } from './manual.test-support.ts';

const page = readPage('testbed/ci');
const project = projectOf([]);

test('four shards give the report of one run of all 1,000 seeds', async () => {
  project.write(
    'dice.ts',
    `import { scenario } from 'stormglass';
     export default scenario({
       name: 'dice', nodes: 1, durationMs: 10, properties: [],
       process: ({ random }) => ({ start() { if (random.below(200) === 0) throw new Error('unlucky'); }, wake() {}, receive() {} }),
     });`,
  );
  project.write('stormglass.config.mjs', "export default { scenarios: 'dice.ts', workers: 1 };");
  const [shard, report] = markedBlocks('commands', page)
    .get('shards')!
    .match(/(?<=^npx stormglass )[^#\n]*/gm)!;
  for (const i of [1, 2, 3, 4])
    await project.run(`${shard!.replace('1/4', `${i}/4`).replace('parts/1', `parts/${i}`)} --no-shrink`);
  const merged = await project.run(report!);
  const whole = await project.run('run --seeds 1000 --no-shrink --out whole');

  const summaryOf = (out: string): string[] =>
    [/hash +\S+/, /\d+ of 1,000/].map((part) => part.exec(out)![0]);
  expect(summaryOf(merged.out)).toEqual(summaryOf(whole.out));
  expect([merged.code, whole.code]).toEqual([1, 1]);
  expect(readFileSync(join(project.folder, 'stormglass-out/junit.xml'), 'utf8')).toContain('unlucky');
  expect(existsSync(join(project.folder, 'stormglass-out/report.html'))).toBe(true);
});
