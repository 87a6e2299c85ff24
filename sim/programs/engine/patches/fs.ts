/** Undoes what newer versions of Node changed in their modules for files: see `apply.ts`. */
import type { Patch } from './patch.ts';
import { always, since } from './patch.ts';

const dates = ['atime', 'mtime', 'ctime', 'birthtime']
  .map((name) => `this.${name} = dateFromMs(this.${name}Ms);`)
  .join(' ');

export const fsPatches: readonly Patch[] = [
  // Newer versions open, read or write, and close a file in one step. Here others may come between, as on
  // older ones.
  [
    'fs',
    'readFile in steps',
    always,
    /if \(options\.buffer === undefined\)(?= \{[^{}]*new ReadFileJob)/,
    'if (false)',
  ],
  ['fs', 'writeFile in steps', always, /if \(!flush\)(?= \{[^{}]*new WriteFileJob)/, 'if (false)'],
  [
    'internal/fs/promises',
    'readFile in steps',
    always,
    /if \(options\.buffer === undefined && vfsState\.handlers === null\)/,
    'if (false)',
  ],
  [
    'internal/fs/promises',
    'writeFile in steps',
    always,
    /if \(!flush && !isCustomIterable\(data\)/,
    'if (false',
  ],
  ['internal/fs/cp/cp', 'copy in steps', always, /if \(!opts\.filter && !opts\.dereference/, 'if (false'],
  // Newer versions read folders below others in the background, in another order, and follow links.
  [
    'fs',
    'recursive readdir at once',
    always,
    /readdirRecursive\(path, options, callback\);(?=\s*return;)/,
    'callback(null, readdirSyncRecursive(path, options));',
  ],
  [
    'fs',
    'recursive readdirSync',
    always,
    /^function readdirSyncRecursive\(basePath, options\) \{/m,
    '$& return binding.listTreeSync(readdirSync, basePath, options);',
  ],
  [
    'internal/fs/promises',
    'recursive readdir',
    always,
    /(?<=return )readdirRecursive\((?=path, options\))/,
    'binding.listTree(readdir, ',
  ],
  // Newer versions look at files more or less often when they copy them, and copy into existing folders less
  // often.
  [
    'internal/fs/cp/cp-sync',
    'looks take no time',
    always,
    /module\.exports = \{ cpSyncFn \}/,
    "module.exports = { cpSyncFn: internalBinding('fs').copying(cpSyncFn) }",
  ],
  ['internal/fs/cp/cp', 'copy into a folder', always, /opts\.errorOnExist && !opts\.force/, 'false'],
  // The file streams of newer versions read in the pieces of other streams, whose size the simulation sets.
  ['internal/fs/streams', 'size of reads', since('26.15.1'), /getUserDefaultHighWaterMark\(\) \?\? /, ''],
  // `truncate` does not take open files.
  [
    'fs',
    'truncate an open file',
    always,
    /^function truncate(Sync)?\(path, len(, callback)?\) \{(?!\s*if \(typeof path === 'number')/gm,
    "$& if (typeof path === 'number') return fs.ftruncate$1(path, len$2);",
    2,
  ],
  // Newer versions give more warnings.
  [
    'fs',
    'no warning of existsSync',
    always,
    /let showExistsDeprecation = true/,
    'let showExistsDeprecation = false',
  ],
  // Dates are no own properties of `Stats`, so a copy does not have them.
  [
    'internal/fs/utils',
    'no lazy dates',
    always,
    /^ObjectDefineProperties\(\w+\.prototype, lazyDateFields\);/gm,
    '',
    2,
  ],
  [
    'internal/fs/utils',
    'dates of BigIntStats',
    always,
    /this\.birthtimeNs = birthtimeNs;(?=\n\})/,
    `$& ${dates}`,
  ],
  [
    'internal/fs/utils',
    'dates of exact Stats',
    always,
    /this\[kPartialBirthtimeNs\] = birthtimeNs;/,
    `$& ${dates}`,
  ],
  // A printed `Stats` shows the nanoseconds of its times.
  [
    'internal/fs/utils',
    'hidden nanoseconds',
    always,
    /this\[(kPartial\w+)\] = (\w+);/g,
    'Object.defineProperty(this, $1, { value: $2 });',
    4,
  ],
  // There is another field in `StatFs`, and one less in `Dirent`.
  ['internal/fs/utils', 'no frsize', always, /\bfrsize, |this\.frsize = frsize;/g, '', 2],
  [
    'internal/fs/utils',
    'path of Dirent',
    always,
    /(this\.parentPath = path;)(?=\s*this\[kType\])/,
    '$1 this.path = path;',
  ],
];
