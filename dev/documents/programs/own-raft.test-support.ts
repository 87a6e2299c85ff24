/** A project in which `init raft` has run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect } from 'vitest';
import { projectOf } from '../manual.test-support.ts';

export function raftProject() {
  const project = projectOf(['protocols/raft'], ['vitest', '@types']);
  const file = 'stormglass/raft.ts';
  beforeAll(async () => {
    project.write('.nvmrc', '20');
    project.write(
      'stormglass.config.mjs',
      "export default { scenarios: 'stormglass/*.scenario.ts', workers: 1 };",
    );
    expect((await project.run('init raft')).code).toBe(0);
    project.files.set(file, readFileSync(join(project.folder, file), 'utf8'));
  });
  return { ...project, mend: () => project.fix(file, 'return reply(true);') };
}
