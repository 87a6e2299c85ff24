/** Translates a `.swcrc` into options of TypeScript. */
import { dirname } from 'node:path';
import { listIn, objectIn, readConfig } from './config-file.ts';
import { nearestFile } from './nearest.ts';
import { interopOf, jsxOptionsOf, unfollowedPlugin, type Tool, type ToolSettings } from './settings.ts';

export function swcFileFor(file: string, tool: Tool | null): string | undefined {
  return (tool?.name === 'swc' ? tool.configFile : undefined) ?? nearestFile(dirname(file), ['.swcrc']);
}

/** @param file the source to which the configuration is applied */
export function swcSettings(configFile: string, file: string): ToolSettings {
  const config =
    listIn(readConfig(configFile))
      .map(objectIn)
      .find((one) => appliesTo(one, file)) ?? {};
  const { parser, transform, experimental, baseUrl, paths } = objectIn(config['jsc']);
  const given = objectIn(transform);
  // For TypeScript, SWC takes the older decorators even without `legacyDecorator`.
  const hasDecorators = objectIn(parser)['decorators'] === true || given['legacyDecorator'] === true;
  // SWC 1.16 defines fields whatever its target is.
  const { useDefineForClassFields = true, verbatimModuleSyntax, decoratorVersion, react, optimizer } = given;
  const module = objectIn(config['module']);
  const interop = module['type'] === 'commonjs' ? interopOf(module, configFile) : undefined;
  const hasGlobals = objectIn(optimizer)['globals'] !== undefined;
  const plugins = listIn(objectIn(experimental)['plugins']).map((one) => String(listIn(one)[0]));
  return {
    options: {
      useDefineForClassFields: useDefineForClassFields === true,
      verbatimModuleSyntax: verbatimModuleSyntax === true,
      ...(hasDecorators && { experimentalDecorators: !/^202[2-9]-/.test(String(decoratorVersion)) }),
      ...(given['decoratorMetadata'] === true && { emitDecoratorMetadata: true }),
      ...jsxOptionsOf(objectIn(react)),
      ...interop?.options,
    },
    emitsRequire: interop?.emitsRequire === true,
    aliases:
      typeof baseUrl === 'string'
        ? {
            path: configFile,
            config: { compilerOptions: { baseUrl, paths: objectIn(paths) as Record<string, string[]> } },
          }
        : undefined,
    unfollowed: [
      ...plugins.map((name) => unfollowedPlugin('plugin', name, configFile)),
      ...(hasGlobals ? [{ option: 'the option "jsc.transform.optimizer.globals"', file: configFile }] : []),
      ...(interop?.unfollowed ?? []),
    ],
  };
}

/** A `.swcrc` may be a list, of which the first that fits a file counts. */
function appliesTo({ test, exclude }: Record<string, unknown>, file: string): boolean {
  const matches = (pattern: unknown): boolean => {
    try {
      return new RegExp(String(pattern)).test(file);
    } catch {
      // It has syntax that only Rust knows.
      return false;
    }
  };
  return (test === undefined || listIn(test).some(matches)) && !listIn(exclude).some(matches);
}
