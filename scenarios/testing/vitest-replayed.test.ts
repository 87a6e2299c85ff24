import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectWith } from '../../dev/build/folders.ts';
import { sourcesOf } from './vitest-replayed.ts';

test.each(['scenario', 'raftScenario', 'lockScenario'])(
  'the reporter looks for the scenario in an imported file that calls %s()',
  (maker) => {
    const folder = projectWith({
      'mine.test.ts': "import './helper.ts'; import './mine.ts';",
      'helper.ts': 'export const port = 7101;',
      'mine.ts': `export default ${maker}({ name: 'mine' });`,
    });
    expect(sourcesOf(join(folder, 'mine.test.ts'), 'mine')).toEqual([
      { from: 'file', file: join(folder, 'mine.ts') },
      { from: 'catalogue', names: ['mine'] },
    ]);
  },
);
