/** The parts that the workflows for GitHub share. */
import { posix } from 'node:path';
import type { App } from '../app.ts';
import { indented } from '../../../programs/project/literals.ts';
import type { PackageManager } from '../../../programs/project/manifest.ts';

interface WorkflowParts {
  /** The command that starts Stormglass. */
  readonly stormglass: string;
  /** The steps between the checkout and the build, indented for a job. */
  readonly install: string;
  /** The steps of the build, each after a line break. */
  readonly build: string;
  /** A path of the project as the repository has it, in quotes. */
  readonly inRepository: (path: string) => string;
}

/** GitHub would evaluate such a part of a path, and `defaults.run` allows no expression that escapes it. */
export function fitsWorkflow(project: string): boolean {
  return !project.includes('${{');
}

/** @param project the folder of the project in its repository */
export function workflowParts({ manager, builds }: App, project: string): WorkflowParts {
  const install = [
    '- uses: actions/setup-node@v7',
    // This Node runs Stormglass. The scenario says which version its programs see.
    `  with: { node-version: ${parseInt(process.versions.node, 10)} }`,
    ...installing(manager).map((command) => `- run: ${command}`),
  ];
  return {
    stormglass: manager.name === 'yarn' ? 'yarn stormglass' : 'npx --no-install stormglass',
    install: indented(install.join('\n'), 3),
    build: builds.map(({ command }) => `\n      - run: ${command}`).join(''),
    inRepository: (path) => JSON.stringify(posix.join(project, path)),
  };
}

function installing({ name, hasLockFile, isPinned }: PackageManager): string[] {
  if (name === 'npm') return [hasLockFile ? 'npm ci' : 'npm install'];
  // In CI, pnpm and the newer versions of Yarn keep to the lock file by themselves.
  const tool = isPinned && name !== 'bun' ? 'corepack && corepack enable' : name;
  return [`npm install --global --force ${tool}`, `${name} install`];
}
