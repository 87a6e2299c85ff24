/** `stormglass init`: writes an example and its test into the user's project, ready to run. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { slashed } from '../../sim/platform/real-paths.ts';
import { configNames } from '../project/config.ts';
import { projectNode, type ProjectNode } from '../project/project-node.ts';
import { InputError } from '../input/input-error.ts';
import { exitCodes } from '../../reports/result/verdict.ts';
import type { Outlet } from '../output/outlet.ts';
import { protocol, templates, type Example } from './init-templates.ts';
import { payments } from './payments-template.ts';

export const examples = { protocol: (): Example => protocol, services: payments } as const;

interface PackageFile {
  readonly dependencies?: { readonly [name: string]: string };
  readonly devDependencies?: { readonly [name: string]: string };
}

/**
 * Writes all files or none.
 * @param given a folder below the current one
 * @throws InputError `NO_PACKAGE` | `BAD_PACKAGE` | `BAD_FOLDER` | `FILES_EXIST` | `OUT_NOT_WRITABLE`:
 *   nothing was written
 */
export function init(kind: keyof typeof examples, given: string, outlet: Outlet): number {
  const folder = slashed(given);
  const node = projectNode(process.cwd());
  const example = examples[kind](node.major);
  const installed = installedIn('package.json');
  if (!/^[\w.-]+(\/[\w.-]+)*$/.test(folder) || folder.split('/').includes('..')) {
    throw new InputError('BAD_FOLDER', `--dir takes a folder inside the current one; got "${folder}".`, [
      'try: npx stormglass init --dir stormglass',
    ]);
  }
  const all = templates(example, folder);
  // An existing configuration is never changed.
  const configured = configNames.find((name) => existsSync(name));
  const files = configured === undefined ? all : all.filter(({ path }) => !configNames.includes(path));
  const there = files.filter(({ path }) => existsSync(path)).map(({ path }) => path);
  if (there.length > 0) {
    const are = there.length === 1 ? 'is' : 'are';
    throw new InputError('FILES_EXIST', `${there.join(', ')} ${are} there already; no file was written.`, [
      `try: npx stormglass init ${kind} --dir another-folder`,
    ]);
  }
  write(folder, files);
  outlet.say([
    ...files.map(({ path, about }) => `${path.padEnd(36)} ${about}`),
    '',
    ...(configured === undefined
      ? []
      : [`Yours:      ${configured} stays as it is; add '${folder}/*.scenario.ts' to its scenarios`]),
    ...(kind === 'services' ? [aboutNode(node)] : []),
    ...installing(example, installed),
    'The test:   npx vitest run',
    `A campaign: npx stormglass run${configured === undefined ? '' : ` --scenario ${folder}/${example.scenario}`}`,
    ...example.next,
  ]);
  return exitCodes.held;
}

function aboutNode({ major, file }: ProjectNode): string {
  const sees = `Node:       the services see Node ${major}, ${file === null ? 'the one that runs now' : `from ${file}`}`;
  const isNewer = major > parseInt(process.versions.node, 10);
  return isNewer ? `${sees}; they cannot run on this Node ${process.versions.node}` : sees;
}

/** The command that installs missing packages, for the package manager of this project. */
function installing({ packages }: Example, installed: ReadonlySet<string>): readonly string[] {
  const missing = [...packages, 'vitest'].filter((name) => !installed.has(name));
  if (missing.length === 0) return [];
  const [pnpm, yarn] = [existsSync('pnpm-lock.yaml'), existsSync('yarn.lock')];
  const adding = pnpm ? 'pnpm add --save-dev' : yarn ? 'yarn add --dev' : 'npm install --save-dev';
  return [`First:      ${adding} ${missing.join(' ')}`];
}

function installedIn(path: string): ReadonlySet<string> {
  if (!existsSync(path)) {
    throw new InputError('NO_PACKAGE', 'there is no package.json in this folder; init needs a project.', [
      'try: npm init -y',
    ]);
  }
  try {
    const { dependencies = {}, devDependencies = {} } = JSON.parse(readFileSync(path, 'utf8')) as PackageFile;
    return new Set([...Object.keys(dependencies), ...Object.keys(devDependencies)]);
  } catch {
    throw new InputError('BAD_PACKAGE', 'package.json is not valid JSON.', [
      'fix package.json, then run init again',
    ]);
  }
}

function write(folder: string, files: ReturnType<typeof templates>): void {
  try {
    mkdirSync(folder, { recursive: true });
    // `wx`: never overwrite a file that appeared after the check above.
    for (const { path, text } of files) writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    throw new InputError(
      'OUT_NOT_WRITABLE',
      `files could not be written to ${folder} (${(error as NodeJS.ErrnoException).code}).`,
      ['check the permissions of that folder'],
    );
  }
}
