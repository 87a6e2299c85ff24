/** Finds native addons among the dependencies, and what can be done about each. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { installedFor, installedBelow, type Installed, type Manifest } from './manifest.ts';
import { prismaNotes } from './prisma.ts';
import type { Project } from './project.ts';
import { serverKinds } from './server-kinds.ts';
import type { Sources } from './sources.ts';

export interface Addons {
  /** The replacement of each package: another package, or a file that `init app` writes. */
  readonly modules: ReadonlyMap<string, string>;
  readonly allowed: readonly string[];
  /** The stand-ins need these packages. */
  readonly packages: readonly string[];
  readonly notes: readonly string[];
}

const standIns = new Map([
  ['bcrypt', { module: './bcrypt.cjs', needs: 'bcryptjs' }],
  // `bcryptjs` is no addon, but at its usual cost it takes most of a seed's time.
  ['bcryptjs', { module: './bcrypt.cjs', needs: 'bcryptjs' }],
  ['@node-rs/bcrypt', { module: './bcrypt.cjs', needs: 'bcryptjs' }],
  ['argon2', { module: './argon2.cjs', needs: 'hash-wasm' }],
  ['@node-rs/argon2', { module: './argon2.cjs', needs: 'hash-wasm' }],
]);
const computing =
  /^(sharp|canvas|re2|lz4|snappy|iconv|libxmljs2?|sodium-native|farmhash|xxhash(-addon)?|@css-inline\/css-inline|@resvg\/resvg-js|@napi-rs\/(canvas|image|snappy|lzma|blake-hash)|@node-rs\/(crc32|xxhash|jieba|jsonwebtoken))$/;
const onlyComputes = (name: string): boolean =>
  computing.test(name) || serverKinds.some(({ addons }) => addons?.computing?.includes(name));
/** Packages that use these addons also work without them. */
const optional = new Set([
  'bufferutil',
  'utf-8-validate',
  'msgpackr-extract',
  'fsevents',
  ...serverKinds.flatMap(({ addons }) => addons?.optional ?? []),
]);
const knownNative =
  /^(better-sqlite3|sqlite3|libsql|@libsql\/client|node-rdkafka|oracledb|zeromq|isolated-vm|uWebSockets\.js|@sentry\/profiling-node)$/;
const loaders = [
  'node-gyp-build',
  'bindings',
  'node-addon-api',
  'nan',
  'prebuild-install',
  '@mapbox/node-pre-gyp',
];

export function findAddons(project: Project, manifest: Manifest, sources: Sources, isNext: boolean): Addons {
  const direct = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies });
  const found = new Map(direct.map((name) => [name, installedFor(project, name)]));
  const indirect = [...found.values()].flatMap((parent) =>
    Object.keys(parent?.manifest.dependencies ?? {}).filter((name) => installedBelow(parent!, name)),
  );
  const all = [
    ...new Set([
      ...direct,
      ...indirect,
      ...Object.keys(manifest.devDependencies).filter((name) => standIns.has(name)),
    ]),
  ];
  const replaced = [...standIns].filter(([name]) => all.includes(name));
  // Next.js compiles such a file with SWC when it starts.
  const compiles = isNext && project.files.some((file) => /^next\.config\.m?ts$/.test(file));
  const allowed = [
    ...new Set([
      ...all.filter((name) => onlyComputes(name)),
      ...(compiles ? ['next'] : []),
      ...(isNext ? ofNextPlugins(project, sources) : []),
    ]),
  ];
  const refused = direct.filter(
    (name) =>
      !standIns.has(name) &&
      !allowed.includes(name) &&
      !optional.has(name) &&
      !/tailwind|^@swc\/|^prisma$/.test(name) &&
      (knownNative.test(name) || isNative(found.get(name))),
  );
  return {
    modules: new Map(replaced.map(([name, { module }]) => [name, module])),
    allowed,
    packages: replaced.map(([, { needs }]) => needs),
    notes: [
      ...refused.map(
        (name) =>
          `${name} is a native addon, and cannot load in a run. If the application needs it, replace it in modules, or name it in addons if it only computes.`,
      ),
      ...prismaNotes(project, manifest, sources),
    ],
  };
}

/** `next start` loads the plugins of the build with their addons, although it does not use those. */
function ofNextPlugins(project: Project, sources: Sources): string[] {
  const [, config = ''] = [...sources.texts].find(([file]) => file.startsWith('next.config.')) ?? [];
  return [...config.matchAll(/(?:from |require\()['"]((?:@[\w.-]+\/)?\w[\w.-]*)/g)]
    .flatMap(([, name]) => installedFor(project, name!) ?? [])
    .flatMap((plugin) =>
      Object.keys(plugin.manifest.dependencies).filter((name) => isNative(installedBelow(plugin, name))),
    );
}

function isNative(found: Installed | undefined): boolean {
  if (found === undefined) return false;
  const { folder, manifest } = found;
  return (
    'napi' in manifest ||
    existsSync(join(folder, 'binding.gyp')) ||
    loaders.some((name) => name in manifest.dependencies)
  );
}
