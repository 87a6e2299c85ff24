/**
 * Reads the examples of the manual, and runs them in a project. README.md in this folder explains the
 * markers.
 */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import {
  installPackage,
  root,
  runCommand,
} from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { expectCaptures } from './captures.test-support.ts';

/** The paths in docs/, without `.md`. The page of a recipe is the README of its folder. */
export const allPages = (): string[] =>
  readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => path.slice(0, -'.md'.length));

/** @param page its path in docs/, without `.md` */
export const readPage = (page: string): string => readFileSync(join(root, `docs/${page}.md`), 'utf8');

/** The code blocks that follow `<!-- KIND: NAME -->`, by that name. */
export function markedBlocks(kind: string, text: string): Map<string, string> {
  const blocks = text.matchAll(new RegExp(`^<!-- ${kind}: (.*) -->\\n\\n\`\`\`\\w+\\n([^]*?)^\`\`\`$`, 'gm'));
  return new Map([...blocks].map(([, name, block]) => [name!, block!]));
}

/** The files in the folder of a recipe. Its package.json is left out, because the tests install nothing. */
function recipeFiles(page: string): [string, string][] {
  if (!/^recipes\/.+\/README$/.test(page)) return [];
  const folder = join(root, 'docs', dirname(page));
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.includes('.') && name !== 'README.md' && name !== 'package.json')
    .map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
}

export const recipe = (name: string): string => `recipes/${name}/README`;

function filesOf(text: string): Map<string, string> {
  const blocks = text.matchAll(/^```\w+\n((?:\/\/|--) (\S+\.\w+)\n[^]*?)^```$/gm);
  return new Map([
    ...[...blocks].map(([, block, name]) => [name!, block!] as const),
    ...markedBlocks('file', text),
  ]);
}

/** The work of shrinking has a limit, too, which is the same on every machine. Its CPU time is not. */
export const ampleTime = '--shrink-time 1h';

/** A project with the files of these pages and these packages, for the tests of one file. */
export function projectOf(pages: readonly string[], packages: readonly string[] = []) {
  const text = pages.map(readPage).join('\n');
  const files = new Map([...filesOf(text), ...pages.flatMap(recipeFiles)]);
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-manual-')));

  function write(name: string, content: string): void {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }

  /** Writes a changed copy of a file of the pages. */
  function change(name: string, from: string | RegExp, to: string, copy = name): void {
    expect(files.get(name)).toMatch(from);
    write(
      copy,
      files.get(name)!.replace(from, () => to),
    );
  }

  /** Runs `npx stormglass COMMAND`. The output calls the project `/home/me`, as the pages do. */
  async function run(command: string) {
    const words = command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
    const { code, out, err } = await runCommand(folder, words);
    return { code, out: (out + err).replaceAll(folder, '/home/me') };
  }

  beforeAll(() => {
    installPackage(folder, ...packages);
    write('package.json', '{ "type": "module" }\n');
    // Most of these campaigns end before a second worker would help.
    write('stormglass.config.mjs', 'export default { workers: 1 };\n');
    for (const [name, content] of files) write(name, content);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  const documents = pages.map((page) => `docs/${page}.md`);
  const expectPrinted = (command: string, output: string): void => expectCaptures(documents, command, output);
  return {
    folder,
    files,
    captures: markedBlocks('capture', text),
    expectPrinted,
    write,
    change,
    run,
    /** Replaces the mistake in a file with the fix that its page shows. */
    fix: (name: string, mistake: string | RegExp): void =>
      change(name, mistake, markedBlocks('fix', text).get(name)!),
    async expectAsShown(command: string, exitCode: number): Promise<void> {
      const { code, out } = await run(/^(run|shrink) /.test(command) ? `${command} ${ampleTime}` : command);
      expectPrinted(`npx stormglass ${command}`, out);
      expect(code).toBe(exitCode);
    },
    async expectToHold(scenario: string, seeds: number): Promise<void> {
      const { code, out } = await run(`run --scenario ${scenario} --seeds ${seeds} --no-shrink`);
      expect(out).toMatch(new RegExp(`^(Passed|No failure so far): ${seeds} runs`, 'm'));
      expect(code).toBe(0);
    },
    async expectToReplay(repro: string): Promise<void> {
      const { code, out } = await run(`replay stormglass-out/${repro}`);
      expect(out).toMatch(/^Same run: /);
      expect(code).toBe(1);
    },
  };
}
