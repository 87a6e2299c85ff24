/** Stands in for a module of Node that cannot be simulated. */
import { createRequire } from 'node:module';
import { unsupported } from '../errors.ts';
import { isNewer, isNewerModule } from './surface.ts';

const real = createRequire(import.meta.url);

/** Alternatives to modules that cannot be simulated. */
const instead: { readonly [module: string]: string } = {
  child_process: 'Make the other program a service of its own.',
  worker_threads: 'Send messages through a MessagePort.',
  cluster: 'Give the service replicas.',
  sqlite: 'Make the database a service of its own.',
  vm: 'Its contexts would have their own clock and random numbers. Load the code with require.',
};

/** Many packages load a module that they never use, so only calls are refused. */
export function refusing(module: string, known: Record<string, unknown> = {}): object {
  const own = exportsOf(module);
  const refuse = (name: string): unknown =>
    function () {
      throw unsupported(`node:${module}.${name}`, instead[module] ?? 'Leave it out in simulated runs.');
    };
  for (const [name, value] of Object.entries(own))
    if (!(name in known) && !isNewer(module, name))
      known[name] = typeof value === 'function' ? refuse(name) : value;
  return known;
}

function exportsOf(module: string): object {
  if (!isNewerModule(module)) return real(`node:${module}`) as object;
  const error = unsupported(`node:${module}`, instead[module] ?? 'Leave it out in simulated runs.');
  throw Object.assign(error, { code: 'ERR_UNKNOWN_BUILTIN_MODULE' });
}
