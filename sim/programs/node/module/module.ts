/** The parts of `node:module` that depend on the version of Node. `load/module-class.ts` has the rest. */
import { admit } from '../../names/exports.ts';
import { builtinModules, isBuiltin } from '../../names/is-builtin.ts';
import type { SeenNode } from '../../program/seen-node.ts';

const compileCacheStatus = { FAILED: 0, ENABLED: 1, ALREADY_ENABLED: 2, DISABLED: 3 } as const;

export function completeModuleClass(Module: object, seen: SeenNode): void {
  const own = {
    isBuiltin: (specifier: unknown) => typeof specifier === 'string' && isBuiltin(specifier),
    builtinModules: [...builtinModules],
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
