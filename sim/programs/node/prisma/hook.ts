/** Gives Prisma's client another engine, just before it would load the native one. */
import { CannotRun } from '../../../cannot-run.ts';
import { manifestIn } from '../../checkout/packages.ts';
import { PRISMA_HOOK, prismaPackageFor } from '../../checkout/prisma-runtime.ts';
import type { Guest } from '../../program/guest.ts';
import { Engine, type Datasource, type EngineOptions } from './engine.ts';
import { formatsOf, isBefore } from './formats.ts';
import { ENGINE_FILE, wasmEngineIn } from './wasm.ts';

/** The private parts of Prisma's `LibraryEngine` that are read or replaced. */
interface Library {
  readonly config?: {
    readonly clientVersion?: string;
    readonly activeProvider?: string;
    readonly adapter?: object;
    readonly engineWasm?: object;
    readonly inlineDatasources?: { readonly [name: string]: Datasource };
  };
  libraryLoader?: object;
  getCurrentBinaryTarget?: () => Promise<string>;
  onBeforeExit?: (listener: () => void) => void;
}

const USE_TESTED = 'Use Prisma 5.22, 6.8, 6.19 or 7, and run "npx prisma generate".';

/** @param global the program's `globalThis` */
export function addPrismaHook(guest: Guest, global: object): void {
  const value = (library: Library | null, file: string, isBinary: boolean): void => {
    // The program or a stand-in has chosen the engine in WebAssembly itself.
    if (library?.config?.engineWasm !== undefined) return;
    try {
      replaceEngine(guest, library, file, isBinary);
    } catch (error) {
      if (!(error instanceof CannotRun)) throw error;
      if (guest.program.addons?.some((name) => name.includes('prisma'))) return;
      guest.cannotRun(error);
      throw error;
    }
  };
  Object.defineProperty(global, Symbol.for(PRISMA_HOOK), { value, configurable: true });
}

/** @throws CannotRun */
function replaceEngine(guest: Guest, library: Library | null, file: string, isBinary: boolean): void {
  const folder = prismaPackageFor(file) ?? prismaPackageFor(guest.program.entry);
  const { version = '' } = ((folder && manifestIn(folder)) ?? {}) as { readonly version?: string };
  const { clientVersion = version, activeProvider, adapter, inlineDatasources = {} } = library?.config ?? {};
  const refusal = (why: string, next = USE_TESTED): CannotRun =>
    new CannotRun(
      'UNSUPPORTED',
      `${guest.program.name}: Prisma ${clientVersion} cannot be simulated, because ${why}.`,
      next,
    );
  const lacks = (name: string): CannotRun => refusal(`its client has no ${name}`);

  if (activeProvider !== undefined && !activeProvider.startsWith('postgres'))
    throw refusal(`its provider is ${activeProvider}`, 'Prisma runs only with the provider postgresql.');
  if (folder === undefined) throw refusal('@prisma/client is not installed', 'Install that package.');
  if (isBefore(clientVersion, 5, 10)) throw refusal('it is older than 5.10');
  if (library === null) throw lacks('instantiateLibrary');
  for (const name of ['libraryLoader', 'getCurrentBinaryTarget'] as const)
    if (library[name] === undefined) throw lacks(name);
  const [datasource] = Object.values(inlineDatasources);
  if (datasource === undefined) throw lacks('inlineDatasources');
  const Wasm = wasmEngineIn(guest, folder);
  if (Wasm === undefined) throw refusal(`@prisma/client ${version} has no ${ENGINE_FILE}.wasm`);

  const parts = { guest, Wasm, datasource, formats: formatsOf(version) };
  class WithPool extends Engine {
    constructor(options: EngineOptions, log: (line: string) => void) {
      super(parts, options, log);
    }
  }
  // With an adapter of the program, the native engine has no pool either.
  const addon = { QueryEngine: adapter === undefined ? WithPool : Wasm, version: () => ({ version }) };
  library.libraryLoader = { loadLibrary: async () => addon };
  // The original asks a shell for the version of OpenSSL.
  library.getCurrentBinaryTarget = async () => 'debian-openssl-3.0.x';
  if (isBinary)
    library.onBeforeExit = (listener) =>
      (guest.globals['process'] as NodeJS.Process).once('beforeExit', listener);
}
