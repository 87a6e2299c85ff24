/** What newer versions of Node changed in their modules for files, and how to undo it: see `even-out.ts`. */
import type { Difference } from '../even-out.ts';

const dates = ['atime', 'mtime', 'ctime', 'birthtime']
  .map((name) => `this.${name} = dateFromMs(this.${name}Ms);`)
  .join(' ');

export const fileDifferences: readonly Difference[] = [
  // Newer versions open, read or write, and close a file in one step. Here others may come between, as on older ones.
  ['fs', /if \(options\.buffer === undefined\)(?= \{[^{}]*new ReadFileJob)/, 'if (false)'],
  ['fs', /if \(!flush\)(?= \{[^{}]*new WriteFileJob)/, 'if (false)'],
  [
    'internal/fs/promises',
    /if \(options\.buffer === undefined && vfsState\.handlers === null\)/,
    'if (false)',
  ],
  ['internal/fs/promises', /if \(!flush && !isCustomIterable\(data\)/, 'if (false'],
  ['internal/fs/cp/cp', /if \(!opts\.filter && !opts\.dereference/, 'if (false'],
  // They read folders below others in the background, in another order, and follow links.
  [
    'fs',
    /readdirRecursive\(path, options, callback\);(?=\s*return;)/,
    'callback(null, readdirSyncRecursive(path, options));',
  ],
  [
    'fs',
    /^function readdirSyncRecursive\(basePath, options\) \{/m,
    '$& return binding.listTreeSync(readdirSync, basePath, options);',
  ],
  ['internal/fs/promises', /(?<=return )readdirRecursive\((?=path, options\))/, 'binding.listTree(readdir, '],
  // They look at files more or less often when they copy them, and copy into existing folders less often.
  [
    'internal/fs/cp/cp-sync',
    /module\.exports = \{ cpSyncFn \}/,
    "module.exports = { cpSyncFn: internalBinding('fs').copying(cpSyncFn) }",
  ],
  ['internal/fs/cp/cp', /opts\.errorOnExist && !opts\.force/, 'false'],
  // `truncate` does not take open files.
  [
    'fs',
    /^function truncate(Sync)?\(path, len(, callback)?\) \{(?!\s*if \(typeof path === 'number')/gm,
    "$& if (typeof path === 'number') return fs.ftruncate$1(path, len$2);",
  ],
  // They warn of more.
  ['fs', /let showExistsDeprecation = true/, 'let showExistsDeprecation = false'],
  // They hide these names, and warn of them.
  [
    'fs',
    /enumerable: false,\s*get: deprecate\(\s*function get\(\) \{\s*return (\w_OK) \|\| 0;\s*\},[^)]*\)/g,
    'enumerable: true, value: $1 || 0',
  ],
  // They have more functions.
  ['internal/fs/promises', /^ {4}(glob|mkdtempDisposable),\n/gm, ''],
  // Dates are no own properties of `Stats`, so a copy does not have them.
  ['internal/fs/utils', /^ObjectDefineProperties\(\w+\.prototype, lazyDateFields\);/gm, ''],
  ['internal/fs/utils', /(this\.birthtime(\w\w) = birthtime\2;)(?=\n\})/g, `$1 ${dates}`],
  ['internal/fs/utils', /this\[kPartialBirthtimeNs\] = birthtimeNs;/, `$& ${dates}`],
  // A printed `Stats` shows the nanoseconds of its times.
  ['internal/fs/utils', /this\[(kPartial\w+)\] = (\w+);/g, 'Object.defineProperty(this, $1, { value: $2 });'],
  // There is another field in `StatFs`, and one less in `Dirent`.
  ['internal/fs/utils', /\bfrsize, |this\.frsize = frsize;/g, ''],
  ['internal/fs/utils', /(this\.parentPath = path;)(?=\s*this\[kType\])/, '$1 this.path = path;'],
];
