/** Changes to Node's `child_process` and `cluster`. Most undo what newer versions changed. */
import type { Patch } from './patch.ts';
import { always, since } from './patch.ts';

export const childProcessPatches: readonly Patch[] = [
  // Newer versions give the options to the binding one by one.
  [
    'internal/child_process',
    'options of spawn',
    always,
    /(this\._handle\.spawn\()\s*options\.file,[^)]*\)/,
    '$1options)',
  ],
  // Programs do not see this newer class.
  ['internal/child_process', 'no BoundSocket', always, /handle instanceof net\.BoundSocket/, 'false'],
  // Newer versions read the real environment, and pass on the real permissions.
  [
    'child_process',
    'own environment',
    since('26.11.1'),
    /!options\.env && !permission\.isEnabled\(\)/,
    'false',
  ],
  ['child_process', 'no permissions', always, /(?<!!)permission\.isEnabled\(\)/g, 'false'],
  // Newer versions warn of arguments for a shell.
  ['child_process', 'no warning of a shell', always, /(let emittedDEP0190Already =) false/, '$1 true'],
  // Newer versions keep the time limit until the child's streams are closed.
  [
    'child_process',
    'time limit until exit',
    always,
    /child\.once\('close'(?=, \(\) => \{\s*if \(timeoutId\))/,
    "child.once('exit'",
  ],
  // Reports name the missing variables that a program has read. These two are not the program's.
  [
    'child_process',
    'no coverage',
    always,
    /copyProcessEnvToEnv\(env, 'NODE_V8_COVERAGE', options\.env\);/,
    '',
  ],
  [
    'internal/cluster/primary',
    'policy is not read',
    always,
    /process\.env(?=\.NODE_CLUSTER_SCHED_POLICY)/,
    '({ ...process.env })',
  ],
  // Without a policy, the operating system may give a connection to any worker. So round robin is a valid
  // choice there, too.
  ['internal/cluster/primary', 'round robin', always, /schedulingPolicy !== SCHED_RR \|\|/, ''],
];
