/** The parts of `node:module` that depend on the version of Node. `load/module-class.ts` has the rest. */
import { admit } from '../names/exports.ts';
import { refusedModules } from '../names/modules.ts';
import { isJudgedModule, moduleNames } from '../names/verdicts.ts';
import type { SeenNode } from '../versions/seen.ts';

const compileCacheStatus = { FAILED: 0, ENABLED: 1, ALREADY_ENABLED: 2, DISABLED: 3 } as const;

/** These need `node:` before their names. */
const prefixed = [...Object.keys(refusedModules), 'sea', 'test', 'test/reporters'];
const plain = Object.freeze(moduleNames.filter((name) => !prefixed.includes(name)));

/** As `module.isBuiltin`, with the same answer on every Node. */
export function isBuiltin(specifier: string): boolean {
  return specifier.startsWith('node:')
    ? isJudgedModule(specifier.slice('node:'.length))
    : plain.includes(specifier);
}

export function completeModuleClass(Module: object, seen: SeenNode): void {
  const own = {
    isBuiltin: (specifier: unknown) => typeof specifier === 'string' && isBuiltin(specifier),
    builtinModules: plain,
    // Stormglass has its own cache of code, and keeps line numbers without source maps.
    constants: { compileCacheStatus },
    enableCompileCache: () => ({ status: compileCacheStatus.DISABLED }),
    flushCompileCache() {},
    getCompileCacheDir() {},
    getSourceMapsSupport: () => ({ enabled: false, nodeModules: false, generatedCode: false }),
    setSourceMapsSupport() {},
  };
  admit('module', Object.assign(Module, own), seen);
}
