/** A project in which `init lock` has run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect } from 'vitest';
import { projectOf, recipe } from '../manual.test-support.ts';

export function lockProject() {
  const project = projectOf(
    ['protocols/lock', recipe('locks'), recipe('core-cards')],
    ['ioredis', 'redlock', 'proper-lockfile', 'vitest', '@types'],
  );
  const file = 'stormglass/lock.ts';
  beforeAll(async () => {
    project.write('.nvmrc', '20');
    project.write(
      'stormglass.config.mjs',
      "export default { scenarios: 'stormglass/*.scenario.ts', workers: 1 };",
    );
    expect((await project.run('init lock')).code).toBe(0);
    project.files.set(file, readFileSync(join(project.folder, file), 'utf8'));
  });
  return { ...project, mend: () => project.fix(file, 'await redis.del(name);') };
}
