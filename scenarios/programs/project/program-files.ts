/** Finds the file behind a path or the name of a tool. */
import { existsSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { z } from 'zod';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { installedFor, packagesOf, type Manifest } from './manifest.ts';
import type { Project } from './project.ts';
import { optionIn } from './shell.ts';

const endings = ['.ts', '.mts', '.cts', '.tsx', '.js', '.mjs', '.cjs', '', '/index.ts', '/index.js'];
const usualOutput = /^(dist|build|out|lib|\.build|\.output|compiled)\//;

/**
 * The source of a file that a command names. It is preferred to the build, which may be missing or old.
 * A path in an image, such as `/usr/src/app/dist/main.js`, loses its first folders.
 */
export function sourceOf(project: Project, given: string): string | undefined {
  const path = posix.normalize(given.replaceAll('\\', '/'));
  if (path.startsWith('/')) {
    const parts = path.split('/').slice(1, 12);
    return parts.map((_, at) => sourceOf(project, parts.slice(at).join('/'))).find(Boolean);
  }
  // AdonisJS' `ace` only adds a compiler.
  if (/^(build\/)?ace(\.js)?$/.test(path) && project.has('bin/console.ts')) return 'bin/console.ts';
  if (!usualOutput.test(path) && project.has(path)) return path;
  const stem = path.replace(/\.[cm]?js$/, '');
  const outDir = /"outDir"\s*:\s*"([^"]+)"/.exec(project.peek('tsconfig.json'))?.[1] ?? 'dist';
  const output = posix.join(outDir, '/');
  const rest = stem.startsWith(output) ? stem.slice(output.length) : stem.replace(usualOutput, '');
  const ofNestApp = rest.replace(/^(apps\/[^/]+)\//, '$1/src/');
  const stems =
    rest === stem ? [stem, `src/${stem}`] : [`src/${rest}`, rest, ofNestApp, `server/${rest}`, stem];
  return stems.flatMap((one) => endings.map((ending) => one + ending)).find((file) => project.has(file));
}

const nestProject = z.object({
  sourceRoot: z.string().default('src'),
  entryFile: z.string().default('main'),
});
const nestSettings = nestProject.extend({ projects: z.record(z.string(), nestProject).default({}) });

/** Finds the file that `nest start` starts. */
export function nestEntry(project: Project, args: readonly string[]): string {
  const settings =
    nestSettings.safeParse(jsonIn(project.peek('nest-cli.json'))).data ?? nestSettings.parse({});
  const named = Object.entries(settings.projects).find(([name]) => args.includes(name))?.[1];
  const { sourceRoot, entryFile } = named ?? settings;
  return posix.join(sourceRoot, optionIn(args, /^--entryFile$/) ?? entryFile);
}

/** `typeorm` for `./node_modules/typeorm/cli.js` and for `node_modules/.bin/typeorm`. */
export function toolOfFile(path: string): string | undefined {
  return /node_modules\/(?:\.bin\/|@(?=mikro-orm)|@[^/]+\/)?([^/]+)/.exec(path)?.[1];
}

/** Other names of a tool. Those of TypeORM and MikroORM only add a compiler. */
export function plainTool(tool: string): string {
  return tool
    .replace(/^(typeorm|mikro-orm)-(ts-node-.*|esm)$/, '$1')
    .replace(/^(sequelize|fastify)-cli$/, '$1');
}

export function isInstalledFile(project: Project, path: string): boolean {
  return /^node_modules\/[^.]/.test(path) && existsSync(join(project.root, path));
}

/** The file of a tool in its package, because pnpm and Windows have shell scripts in node_modules/.bin. */
export function fileOfTool(project: Project, manifest: Manifest, tool: string): string | undefined {
  if (isInstalledFile(project, tool)) return tool;
  for (const name of packagesOf(manifest)) {
    const found = installedFor(project, name);
    if (found === undefined) continue;
    const { bin } = found.manifest;
    const files = new Map(typeof bin === 'string' ? [[posix.basename(name), bin]] : Object.entries(bin));
    const file = files.get(plainTool(tool)) ?? files.get(tool);
    if (file !== undefined) return slashed(relative(project.root, join(found.folder, file)));
  }
  return undefined;
}
