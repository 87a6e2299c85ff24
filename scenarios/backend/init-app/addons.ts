/** Finds native addons among the dependencies, and what can be done about each. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { installedFor, installedBelow, installedTree, type Installed, type Manifest } from './manifest.ts';
import { prismaNotes } from './prisma.ts';
import type { Project } from './project.ts';
import { serverKinds } from './server-kinds.ts';
import type { Sources } from './sources.ts';
import type { Started } from './started-package.ts';

export interface Addons {
  /** The replacement of each package: another package, or a file that `init app` writes. */
  readonly modules: ReadonlyMap<string, string>;
  readonly allowed: readonly string[];
  /** The installed addons that are neither replaced nor allowed. */
  readonly others: readonly string[];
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
/**
 * Other addons count as computing if their name, description or keywords say so, and name nothing that lasts.
 * The binary would be better evidence, but then the scenario would depend on the machine that wrote it.
 */
const computingWords =
  /\b(images?|canvas|svg|png|jpe?g|webp|fonts?|pdf|\w*compil\w+|transpil\w+|bundler|minif\w+|swc|\w*css|sass|pars(er?|ing)|tokeni[sz]\w+|regexp?|xml|markdown|\w*hash\w*|[bs]crypt|argon2|crypto\w*|checksums?|crc\d*\w?|\w*compress\w*|zstd|brotli|encod\w+|codecs?)\b/i;
const lastingWords =
  /\b(databases?|db|persist\w*|disks?|key-value|cach(e|ing)|mmap|\w*sql\w*|stor(e|age)|drivers?|clients?|servers?|\w*sockets?|network\w*|tcp|udp|ssh\w*|kafka|queues?|terminals?|pty|serial|usb|profil\w+|metrics|monitor\w*|isolates?|keychain)\b/i;
/**
 * The command of a product often loads its build tools, also when it only serves. Their file watcher sees
 * only the real disk, which a run does not change.
 */
const watcherWords = /\bwatch(er|ing)?\b/i;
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

export function findAddons(
  project: Project,
  manifest: Manifest,
  sources: Sources,
  isNext: boolean,
  started: Started,
): Addons {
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
  const roots = [...found.values()].filter((one) => one !== undefined);
  const tools = Object.keys(manifest.devDependencies).flatMap((name) => installedFor(project, name) ?? []);
  // A product may load an optional dependency at its start, or a compiler that it expects in the project.
  const needed = [
    ...installedTree(roots, false),
    ...installedTree(started.packages),
    ...(started.command === undefined ? [] : tools),
  ];
  const isFree = (name: string): boolean =>
    !optional.has(name) && name !== 'next' && replaced.every(([other]) => other !== name);
  const allowed = [
    ...new Set([
      ...all.filter((name) => onlyComputes(name)),
      ...namesOf(needed.filter((one) => isNative(one) && mayLoad(one.manifest))).filter(isFree),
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
  const others = [...new Set([...refused, ...namesOf(installedTree([...roots, ...tools]).filter(isNative))])]
    .filter((name) => !allowed.includes(name) && replaced.every(([other]) => other !== name))
    .sort();
  return {
    modules: new Map(replaced.map(([name, { module }]) => [name, module])),
    allowed,
    others,
    packages: replaced.map(([, { needs }]) => needs),
    notes: [
      ...(allowed.length === 0
        ? []
        : [
            `These native addons may load, because they only compute or belong to a build tool: ${allowed.join(', ')}. So a seed may have another hash on another machine, and --verify skips the runs. Remove those that the application starts without.`,
          ]),
      ...refused.map(
        (name) =>
          `${name} is a native addon, and cannot load in a run. If the application needs it, replace it in modules, or name it in addons if it only computes.`,
      ),
      ...prismaNotes(project, manifest, sources),
    ],
  };
}

function namesOf(packages: readonly Installed[]): string[] {
  return packages
    .map(({ manifest }) => manifest.name)
    .filter(Boolean)
    .sort();
}

function mayLoad({ name, description, keywords }: Manifest): boolean {
  if (onlyComputes(name) || standIns.has(name)) return true;
  const words = [name, description, ...keywords].join(' ');
  if (knownNative.test(name) || lastingWords.test(words)) return false;
  return computingWords.test(words) || watcherWords.test(words);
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

/** A build for one platform does not count: `addons` names the package that it belongs to. */
function isNative(found: Installed | undefined): boolean {
  if (found === undefined || isForOnePlatform(found)) return false;
  const { folder, manifest } = found;
  const builds = Object.keys(manifest.optionalDependencies).flatMap(
    (name) => installedBelow(found, name) ?? [],
  );
  return (
    'napi' in manifest ||
    existsSync(join(folder, 'binding.gyp')) ||
    loaders.some((name) => name in manifest.dependencies) ||
    hasBinary(folder, false) ||
    builds.some((build) => isForOnePlatform(build) && hasBinary(build.folder, true))
  );
}

function isForOnePlatform({ manifest }: Installed): boolean {
  return /[-/](linux|darwin|win32|freebsd)/.test(manifest.name);
}

function hasBinary(folder: string, recursive: boolean): boolean {
  return readdirSync(folder, { recursive, encoding: 'utf8' }).some((file) => file.endsWith('.node'));
}
