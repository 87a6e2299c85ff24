/** For `init app`: a preload that repeats a Dockerfile's renames, such as `COPY docker.json config.json`. */
import { posix } from 'node:path';
import type { Copy } from '../../programs/project/dockerfile.ts';
import { quote } from '../../programs/project/literals.ts';
import type { Programs } from './programs.ts';
import type { Project } from '../../programs/project/project.ts';

export const imageFile = 'image-files.cjs';

const settings = /\.(json[c5]?|ya?ml|toml|ini|[cm]?js)$/;
const ofTools = /^(package|tsconfig|pnpm|\.yarn)/;

/** Paths are relative to the project. */
export function renamedSettings(project: Project, { image, dockerfile, main }: Programs): Copy[] {
  const context =
    main.container?.build?.context ?? (dockerfile?.startsWith('..') ? posix.dirname(dockerfile) : '.');
  const copies = (image.copies ?? [])
    .filter(({ to }) => settings.test(to) && !to.startsWith('..') && !ofTools.test(posix.basename(to)))
    .filter(({ from, to }) => posix.basename(from) !== posix.basename(to))
    .map(({ from, to }) => ({
      from: project.shortest(posix.join(context, from)),
      to: project.shortest(posix.join(context, to)),
    }))
    .filter(({ from }) => project.has(from) && !project.isPrivate(from));
  return [...new Map(copies.map((copy) => [copy.to, copy])).values()];
}

/** @param folder where the file will be */
export function copyingText(copies: readonly Copy[], folder: string): string {
  const up = posix.relative(folder, '.');
  return `// Your Dockerfile gives these files other names. This preload does the same on the disk of each simulated host.
const { cpSync } = require('node:fs');
const { join } = require('node:path');

// Child processes share the disk, and may start in a folder from which they would not find this file.
process.env.NODE_OPTIONS = process.env.NODE_OPTIONS.replace(/--require \\S*${imageFile}/, '');

const inProject = (path) => join(__dirname, ${quote(up)}, path);

${copies.map(({ from, to }) => `cpSync(inProject(${quote(from)}), inProject(${quote(to)}));`).join('\n')}
`;
}
