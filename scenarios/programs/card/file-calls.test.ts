import { expect, test } from 'vitest';
import { fileCallEntries } from '../../../reports/programs/log/file-calls.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { inMacrotask, lockScenario, runSeed } from '../../backends/index.ts';

test('a timeline has the flags of open, and the failures for which Node throws nothing', async () => {
  const from = folderWith({
    'lock.mjs': `import fs from 'node:fs';
      export async function withLock(name, work) {
        fs.existsSync('/tmp/none');
        fs.statSync('/tmp/none', { throwIfNoEntry: false });
        fs.mkdirSync('/tmp/a', { recursive: true });
        fs.existsSync('/tmp/a');
        fs.writeFileSync('/tmp/b', '');
        fs.closeSync(fs.openSync('/tmp/b', fs.constants.O_CREAT | fs.constants.O_RDWR));
        await work();
      }`,
  });
  const card = lockScenario({ adapter: `${from}/lock.mjs`, ttlMs: Infinity });
  const texts: string[] = [];
  await inMacrotask(() =>
    runSeed(card, 1, {
      onTimelineRecord: (record) => texts.push(...fileCallEntries(record).map(({ text }) => text)),
    }),
  );
  for (const call of [
    'access(/tmp/none) → ENOENT',
    'stat(/tmp/none) → ENOENT',
    'mkdir(/tmp/a) → ok',
    'mkdir(/tmp/a) → EEXIST',
    'access(/tmp/a) → ok',
    "open(/tmp/b, 'w') → ok",
    'open(/tmp/b, O_RDWR|O_CREAT) → ok',
  ])
    expect(texts.join('\n')).toContain(call);
});
