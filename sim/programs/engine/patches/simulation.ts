/** The patches that the simulation needs. They change nothing that a correct program relies on. */
import type { Patch } from './patch.ts';

/**
 * Node does these jobs in one call of its binding, which makes several system calls on another thread. Here
 * each system call is a step, so that a crash, a fault or another program can come between two of them.
 */
export const forFaults: readonly Patch[] = [
  {
    module: 'fs',
    name: 'readFile in steps',
    find: /if \(options\.buffer === undefined\)(?= \{[^{}]*new ReadFileJob)/,
    put: 'if (false)',
  },
  {
    module: 'fs',
    name: 'writeFile in steps',
    find: /if \(!flush\)(?= \{[^{}]*new WriteFileJob)/,
    put: 'if (false)',
  },
  {
    module: 'fs',
    name: 'recursive readdir in steps',
    find: /permission\.isEnabled\(\)(?=\) \{\s*(readdirRecursiveWithPermissionModel|const context))/g,
    times: 2,
    put: 'true',
  },
  {
    module: 'internal/fs/promises',
    name: 'readFile in steps',
    find: /if \(options\.buffer === undefined && vfsState\.handlers === null\)/,
    put: 'if (false)',
  },
  {
    module: 'internal/fs/promises',
    name: 'writeFile in steps',
    find: /if \(!flush && !isCustomIterable\(data\)/,
    put: 'if (false',
  },
  {
    module: 'internal/fs/promises',
    name: 'recursive readdir in steps',
    find: /permission\.isEnabled\(\)(?=\) \{\s*return readdirRecursiveWithPermissionModel)/,
    put: 'true',
  },
  {
    module: 'internal/fs/cp/cp',
    name: 'copy in steps',
    find: /if \(!opts\.filter && !opts\.dereference/,
    put: 'if (false',
  },
];

/** These keep a program apart from the real process, and from other programs. */
export const forIsolation: readonly Patch[] = [
  // Node would give a child the real environment, and the real permissions.
  {
    module: 'child_process',
    name: 'own environment',
    since: '26.11.1',
    find: /!options\.env && !permission\.isEnabled\(\)/,
    put: 'false',
  },
  { module: 'child_process', name: 'no permissions', find: /(?<!!)permission\.isEnabled\(\)/g, put: 'false' },
  // Reports name the missing variables that a program has read. These two are not the program's.
  {
    module: 'child_process',
    name: 'no coverage',
    find: /copyProcessEnvToEnv\(env, 'NODE_V8_COVERAGE', options\.env\);/,
    put: '',
  },
  {
    module: 'internal/cluster/primary',
    name: 'policy is not read',
    find: /process\.env(?=\.NODE_CLUSTER_SCHED_POLICY)/,
    put: '({ ...process.env })',
  },
  // Without a policy, the operating system may give a connection to any worker. So round robin is a valid
  // choice there, too.
  {
    module: 'internal/cluster/primary',
    name: 'round robin',
    find: /schedulingPolicy !== SCHED_RR \|\|/,
    put: '',
  },
  // All programs share these classes, which have the property already.
  {
    module: 'dgram',
    name: 'owner of a handle',
    find: /ObjectDefineProperty\(UDP\.prototype, 'owner',/,
    put: 'void (',
  },
  {
    module: 'net',
    name: 'owner of a handle',
    find: /ObjectDefineProperty\(TCP\.prototype, 'owner',/,
    put: 'void (',
  },
];
