/** A project in which `init sync` has run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect } from 'vitest';
import { projectOf } from '../manual.test-support.ts';

export function syncProject() {
  const project = projectOf(['protocols/sync'], ['vitest', '@types']);
  beforeAll(async () => {
    project.write('.nvmrc', '20');
    project.write(
      'stormglass.config.mjs',
      "export default { scenarios: 'stormglass/*.scenario.ts', workers: 1 };",
    );
    expect((await project.run('init sync')).code).toBe(0);
    for (const file of ['engine.ts', 'replica.ts', 'sync.scenario.ts'].map((name) => `stormglass/${name}`))
      project.files.set(file, readFileSync(join(project.folder, file), 'utf8'));
  });
  return {
    ...project,
    mend: () => project.fix('stormglass/engine.ts', /this\.#socket\.write.*/),
  };
}
