/** `stormglass init`: writes an example and its test into the user's project, ready to run. */
import { existsSync, readFileSync } from 'node:fs';
import { InputError } from '../../engine/input/input-error.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { checkedFolder, writeNew } from './init-files.ts';
import { protocol, type Example } from './init-templates.ts';
import { machine } from './machine-template.ts';
import { partIfAny, partOf } from '../parts.ts';

const examples: { readonly [name: string]: Example } = { protocol, machine };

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
export async function init(named: string | undefined, given: string, outlet: Outlet): Promise<number> {
  const kind = named ?? 'protocol';
  const example = examples[kind] ?? (await partOf('example'))(kind);
  const advise = await partIfAny('advice after init');
  const installed = installedIn('package.json');
  const folder = checkedFolder(given);
  const { written, configured } = writeNew(kind, folder, example.files, '*.scenario.ts');
  outlet.say([
    ...written,
    '',
    ...(configured === undefined
      ? []
      : [`Yours:      ${configured} stays as it is; add '${folder}/*.scenario.ts' to its scenarios`]),
    ...(example.remarks ?? []),
    ...installing(example, installed),
    'The test:   npx vitest run',
    `Run seeds:  npx stormglass run${configured === undefined ? '' : ` --scenario ${folder}/${example.scenario}`}`,
    ...example.next,
    ...(advise?.(named !== undefined) ?? []),
  ]);
  return exitCodes.held;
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
