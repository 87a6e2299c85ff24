/** Reads the `ts-node` section of a `tsconfig.json`, and combines the options as ts-node does. */
import { createRequire } from 'node:module';
import { listIn, objectIn, readConfig } from './config-file.ts';
import {
  unfollowedPlugin,
  unfollowedPreload,
  type Options,
  type Tool,
  type ToolSettings,
  type Unfollowed,
} from './settings.ts';

interface Written {
  readonly compilerOptions: Options;
  /** Each key of the section, with the file that it comes from. */
  readonly section: { readonly [key: string]: { readonly value: unknown; readonly file: string } };
}

/** These compilers differ from `typescript` only by their plugins, and these transpilers only in speed. */
const USUAL_COMPILER = /^(t?typescript|ts-patch(\/.*)?|ts-node\/transpilers\/swc.*)$/;

/** @param file the `tsconfig.json`, if there is one */
export function tsNodeSettings(file: string | undefined, tool: Tool | null): ToolSettings {
  const { compilerOptions, section } =
    file === undefined ? { compilerOptions: {}, section: {} } : writtenIn(file);
  const options = {
    ...(file !== undefined && ({ target: 'es5', module: 'commonjs' } as const)),
    ...compilerOptions,
    ...tool?.optionsOfVariable,
    ...objectIn(section['compilerOptions']?.value),
    ...tool?.optionsOfFlag,
  };
  return { options, emitsRequire: true, unfollowed: unfollowedIn(section) };
}

function unfollowedIn(section: Written['section']): readonly Unfollowed[] {
  return Object.entries(section).flatMap(([key, { value, file }]): readonly Unfollowed[] => {
    const names = listIn(value).filter((name) => typeof name === 'string');
    if (key === 'moduleTypes') return [{ option: 'the option "moduleTypes" of ts-node', file }];
    if (key === 'require') return names.flatMap((name) => unfollowedPreload('--require', name, file));
    if (key !== 'compiler' && key !== 'transpiler') return [];
    return names
      .filter((name) => !USUAL_COMPILER.test(name))
      .map((name) => unfollowedPlugin(key, name, file));
  });
}

/**
 * `get-tsconfig` cannot do this: it adds the options that `tsc` derives from others, and lets a section
 * replace the one that it extends, where ts-node merges their keys.
 */
function writtenIn(file: string, seen: readonly string[] = []): Written {
  const config = seen.includes(file) ? {} : objectIn(readConfig(file));
  const section = Object.entries(objectIn(config['ts-node'])).map(([key, value]) => [key, { value, file }]);
  const bases = listIn(config['extends']).flatMap((name) => extendedFile(file, String(name)) ?? []);
  const all = [
    ...bases.map((base) => writtenIn(base, [...seen, file])),
    {
      compilerOptions: objectIn(config['compilerOptions']),
      section: Object.fromEntries(section) as Written['section'],
    },
  ];
  return all.reduce((base, own) => ({
    compilerOptions: { ...base.compilerOptions, ...own.compilerOptions },
    section: { ...base.section, ...own.section },
  }));
}

function extendedFile(from: string, name: string): string | undefined {
  for (const specifier of [`${name}.json`, name, `${name}/tsconfig.json`])
    try {
      const found = createRequire(from).resolve(specifier);
      if (!/\.[cm]?js$/.test(found)) return found;
    } catch {
      // The next spelling may exist.
    }
  return undefined;
}
