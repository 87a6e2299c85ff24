/** Finds the packages of an npm, pnpm or Yarn workspace. Folders are real paths. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { foldersUpFrom, slashed } from '../../../sim/platform/real-paths.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { filesMatching } from '../../engine/project/glob.ts';

export interface Member {
  readonly folder: string;
  /** Its folder, from the root of the workspace. */
  readonly path: string;
  readonly name: string;
  readonly scripts: readonly string[];
  readonly dependencies: { readonly [name: string]: string };
}

export interface Workspace {
  readonly folder: string;
  readonly members: readonly Member[];
}

const maxBytes = 1_000_000;
const texts = z.record(z.string(), z.string()).catch({});
const listed = z.object({ packages: z.array(z.string()) }).transform(({ packages }) => packages);
const rootSchema = z.object({ workspaces: z.union([z.array(z.string()), listed]) });
const memberSchema = z.object({ name: z.string().catch(''), scripts: texts, dependencies: texts });

/** The workspace whose root or member this folder is. */
export function findWorkspace(folder: string): Workspace | undefined {
  for (const at of foldersUpFrom(folder).slice(0, -1)) {
    const patterns =
      listed.safeParse(contentOf(join(at, 'pnpm-workspace.yaml'), parse)).data ??
      rootSchema.safeParse(contentOf(join(at, 'package.json'), JSON.parse)).data?.workspaces;
    if (patterns === undefined) continue;
    const members = membersOf(at, patterns);
    return at === folder || members.some((one) => one.folder === folder)
      ? { folder: at, members }
      : undefined;
  }
  return undefined;
}

/** The members that run as a part of this one, the nearest first. */
export function usedBy({ members }: Workspace, folder: string): Member[] {
  const all = new Set(members.filter((one) => one.folder === folder));
  for (const { dependencies } of all)
    for (const one of members) if (Object.hasOwn(dependencies, one.name)) all.add(one);
  return [...all].slice(1);
}

function membersOf(top: string, patterns: readonly string[]): Member[] {
  const fileOf = (pattern: string): string => posix.join(pattern.replace(/^!/, ''), 'package.json');
  const excluded = patterns
    .filter((one) => one.startsWith('!'))
    .flatMap((one) => filesMatching(top, fileOf(one)));
  const files = patterns
    .filter((one) => !one.startsWith('!'))
    .flatMap((one) => filesMatching(top, fileOf(one)));
  return [...new Set(files)].flatMap((file) => {
    const path = slashed(relative(top, dirname(file)));
    const { data } = memberSchema.safeParse(contentOf(file, JSON.parse));
    if (data === undefined || path === '' || excluded.includes(file)) return [];
    return { ...data, scripts: Object.keys(data.scripts), folder: join(top, path), path };
  });
}

/** A file with a mistake counts as missing. The package manager has a better message for it. */
function contentOf(file: string, parseText: (text: string) => unknown): unknown {
  try {
    return existsSync(file) && statSync(file).size <= maxBytes
      ? parseText(decodeText(readFileSync(file)))
      : undefined;
  } catch {
    return undefined;
  }
}
