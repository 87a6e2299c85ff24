/** `stormglass init`: writes an example and its test into the user's project, ready to run. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { hanging } from '../../../reports/words/figures.ts';
import { serverDependency } from '../../backends/init-app/backends.ts';
import { projectNode, type ProjectNode } from '../../programs/project/project-node.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { checkedFolder, writeNew } from './init-files.ts';
import { protocol, type Example } from './init-templates.ts';
import { lock } from '../programs/templates/lock-template.ts';
import { machine } from './machine-template.ts';
import { payments } from '../programs/templates/payments-template.ts';
import { raft } from '../programs/templates/raft-template.ts';
import { sync } from '../programs/templates/sync-template.ts';

export const examples = {
  protocol: (): Example => protocol,
  services: payments,
  raft,
  lock,
  sync,
  machine: (): Example => machine,
} as const;

interface PackageFile {
  readonly dependencies?: { readonly [name: string]: string };
  readonly devDependencies?: { readonly [name: string]: string };
}

/**
 * Writes all files or none.
 * @param named undefined: the user has named no example
 * @param given a folder below the current one
 * @throws InputError `NO_PACKAGE` | `BAD_PACKAGE` | `BAD_FOLDER` | `FILES_EXIST` | `OUT_NOT_WRITABLE`:
 *   nothing was written
 */
export function init(named: keyof typeof examples | undefined, given: string, outlet: Outlet): number {
  const kind = named ?? 'protocol';
  const node = projectNode(process.cwd());
  const example = examples[kind](node.major);
  const installed = installedIn('package.json');
  const folder = checkedFolder(given);
  const { written, configured } = writeNew(kind, folder, example.files, '*.scenario.ts');
  outlet.say([
    ...written,
    '',
    ...(configured === undefined
      ? []
      : [`Yours:      ${configured} stays as it is; add '${folder}/*.scenario.ts' to its scenarios`]),
    ...(kind === 'protocol' || kind === 'machine' ? [] : [aboutNode(node)]),
    ...installing(example, installed),
    'The test:   npx vitest run',
    `Run seeds:  npx stormglass run${configured === undefined ? '' : ` --scenario ${folder}/${example.scenario}`}`,
    ...example.next,
    ...aboutBackend(named === undefined ? backendDependency() : undefined),
  ]);
  return exitCodes.held;
}

/** A project that `init app` cannot read still gets its example. */
function backendDependency(): string | undefined {
  try {
    return serverDependency(realpathSync('.'));
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function aboutBackend(dependency: string | undefined): string[] {
  if (dependency === undefined) return ['To test a backend that you already have: npx stormglass init app'];
  const note = `This project depends on ${dependency}, so it seems to be a backend. The files above are an example of a protocol, and do not test it. To test your backend, delete them, and run:`;
  return ['', ...hanging('Note:       ', note), '            npx stormglass init app'];
}

function aboutNode({ major, file }: ProjectNode): string {
  const sees = `Node:       your code runs with the API of Node ${major}, ${file === null ? 'the version that runs this command' : `as ${file} says`}`;
  const isNewer = major > parseInt(process.versions.node, 10);
  return isNewer ? `${sees}; it cannot run on this Node ${process.versions.node}` : sees;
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
