/** Which names an import takes for modules of Node. The answer is the same on every Node. */
import { refusedModules } from './modules.ts';
import { isCheckedModule, moduleNames } from './verdicts.ts';

const prefixed = [...Object.keys(refusedModules), 'sea', 'test', 'test/reporters'];

/** These modules need no `node:` before their names. */
export const builtinModules: readonly string[] = moduleNames.filter((name) => !prefixed.includes(name));
const unprefixed = new Set(builtinModules);

export function isBuiltin(specifier: string): boolean {
  return specifier.startsWith('node:')
    ? isCheckedModule(specifier.slice('node:'.length))
    : unprefixed.has(specifier);
}
