/** Runs a program on Node and in a simulated world. Both must print the same. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { scenario } from '../author/define.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { services } from './services.ts';

export interface Outputs {
  readonly node: readonly string[];
  readonly simulated: readonly string[];
}

/** Where versions of Node differ, programs do what Node 20 does. So only that one can judge them there. */
export const isOnNode20 = process.versions.node.startsWith('20.');

/** The contents of files, by path. */
export interface Files {
  readonly [path: string]: string;
}

/**
 * @param text the program, or its files. It prints with `console.log`, connects only to `localhost`, and ends by itself on Node
 * @param file the file to run: `.mjs` or `.cjs`
 */
export async function outputsOf(
  text: string | Files,
  file = 'program.mjs',
  virtualMs = 20_000,
): Promise<Outputs> {
  const from = mkdtempSync(join(tmpdir(), 'same-as-node-'));
  try {
    writeFiles(from, typeof text === 'string' ? { [file]: text } : text);
    const simulated: string[] = [];
    const world = scenario({
      name: 'same-as-node',
      nodes: 1,
      durationMs: virtualMs,
      properties: [],
      process: services({ program: `./${file}` }, { from }),
    });
    const { findings } = await inMacrotask(() =>
      runSeed(world, 1, { listener: { printed: ({ text }) => void simulated.push(String(text)) } }),
    );
    return {
      // This run comes last, because it leaves files in the folder.
      node: linesOnNode(file, from),
      simulated: [...simulated, ...findings.map(({ message }) => message)],
    };
  } finally {
    rmSync(from, { recursive: true });
  }
}

/** The programs can import the packages of this project, unless they have their own. */
function writeFiles(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const packages = join(folder, 'node_modules');
  if (!existsSync(packages)) symlinkSync(resolve('node_modules'), packages);
}

/** The output of a program on Node: standard output, then standard error. */
export function linesOnNode(file: string, folder: string): readonly string[] {
  const options = { cwd: folder, encoding: 'utf8', timeout: 30_000 } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [file], options);
  return [...stdout.split('\n'), ...stderr.split('\n')].filter((line) => line !== '');
}
