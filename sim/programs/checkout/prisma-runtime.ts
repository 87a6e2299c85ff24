/**
 * Recognises the runtime of Prisma's client, and lets it ask `node/prisma/` for its engine. The runtime may
 * be in its package, in a generator's `output`, or in a bundle. All paths here are real.
 */
import { existsSync } from 'node:fs';
import { readSource } from '../../platform/line-ends.ts';
import { foldersOfPackages } from './packages.ts';

export const PRISMA_HOOK = 'stormglass.prisma';

const RUNTIME = /\/runtime\/(library|binary|client)(\.m?js)$/;
/** Minifiers keep the names of methods. */
const LOADS_ENGINE = /\basync instantiateLibrary\(\) ?\{/g;

/** Returns any other text as it is. No line of the library runtime moves. */
export function withPrismaHook(file: string, text: string): string {
  if (!text.includes('prisma:client')) return text;
  const [, kind, ending] = RUNTIME.exec(file) ?? [];
  const call = (engine: string): string =>
    `globalThis[Symbol.for("${PRISMA_HOOK}")](${engine}, ${JSON.stringify(file)}, ${kind === 'binary'});`;
  const library = kind === 'binary' ? libraryFor(file, `library${ending}`) : text;
  const hooked = library.replace(LOADS_ENGINE, (head) => head + call('this'));
  if (hooked !== library) return hooked;
  return kind === 'library' || kind === 'binary' ? call('null') + text : text;
}

/** The binary runtime starts its engine as a process. The library runtime has the same exports. */
function libraryFor(file: string, name: string): string {
  const library = `${prismaPackageFor(file)}/runtime/${name}`;
  if (!existsSync(library)) return '';
  return readSource(library).replaceAll('process.env.PRISMA_CLIENT_ENGINE_TYPE', '"library"');
}

/** The folder of the `@prisma/client` that a file would import. */
export function prismaPackageFor(file: string): string | undefined {
  return foldersOfPackages(file)
    .map((folder) => `${folder}/@prisma/client`)
    .find((folder) => existsSync(folder));
}

const copies = new Map<string, boolean>();

/** A generator copies the runtime among the user's files, but it is the code of a package. */
export function isPrismaRuntime(file: string): boolean {
  if (!RUNTIME.test(file)) return false;
  if (!copies.has(file)) copies.set(file, existsSync(file) && readSource(file).includes('prisma:client'));
  return copies.get(file) === true;
}

/** Stacks name the original of such a copy, so that no finding takes it for the user's code. */
export function originalOf(file: string): string {
  const folder = !file.includes('/node_modules/') && isPrismaRuntime(file) && prismaPackageFor(file);
  return folder ? folder + file.slice(file.lastIndexOf('/runtime/')) : file;
}
