/** Finds the files of Babel that apply to a source, and lists their plugins and presets. */
import { dirname, resolve } from 'node:path';
import { slashed } from '../../../platform/real-paths.ts';
import { packageOf } from '../../checkout/packages.ts';
import { COMPUTED, listIn, objectIn, readConfig } from './config-file.ts';
import { nearestFile } from './nearest.ts';
import type { Tool } from './settings.ts';

/** A plugin or a preset. */
export interface BabelItem {
  readonly kind: 'plugin' | 'preset';
  /** As the file spells it. Undefined: the file computes it, or computes its options. */
  readonly name: string | undefined;
  readonly options: Record<string, unknown>;
  readonly file: string;
}

/** One object of options, such as a whole file or one of its `overrides`. */
export interface BabelPart {
  readonly config: unknown;
  readonly file: string;
}

const ENDINGS = ['.json', '.js', '.cjs', '.mjs', '.cts', '.ts', '.mts'];
const OF_PROJECT = ENDINGS.map((ending) => `babel.config${ending}`);
const OF_FOLDER = ['', ...ENDINGS].map((ending) => `.babelrc${ending}`);
/** `run --changed` knows such names as configuration, and would miss an edit of code with another name. */
const READABLE = /(?<!\.[cm]?[jt]s)$|([./]config|rc)\.[cm]?[jt]s$/;

/** Babel applies the file of the whole project first, and then the nearest one inside the package. */
export function babelFilesFor(file: string, tool: Tool | null): readonly string[] {
  const own = packageOf(file);
  const ofProject =
    (tool?.name === 'babel' ? tool.configFile : undefined) ?? nearestFile(dirname(file), OF_PROJECT);
  const inManifest = own !== null && 'babel' in own.manifest ? `${own.folder}/package.json` : undefined;
  const ofFolder = nearestFile(dirname(file), OF_FOLDER, own?.folder) ?? inManifest;
  return [ofProject, ofFolder].filter((one) => one !== undefined);
}

/** The parts of a file that apply to a source, with those that win last. */
export function partsOf(
  file: string,
  source: string,
  envName: string | undefined,
  seen: readonly string[] = [],
): readonly BabelPart[] {
  if (seen.includes(file)) return [];
  const within = (config: unknown): readonly BabelPart[] => {
    const own = objectIn(config);
    if (config === undefined || !appliesTo(own, dirname(file), source)) return [];
    const base =
      typeof own['extends'] === 'string' ? slashed(resolve(dirname(file), own['extends'])) : undefined;
    const env = objectIn(own['env']);
    return [
      ...(base === undefined ? [] : partsOf(base, source, envName, [...seen, file])),
      { config, file },
      // A simulated program runs as in production, but Babel's own default is development.
      ...within(envName === undefined ? (env['production'] ?? env['development']) : env[envName]),
      ...listIn(own['overrides']).flatMap(within),
    ];
  };
  const whole = READABLE.test(file) ? readConfig(file) : COMPUTED;
  return within(file.endsWith('/package.json') ? objectIn(whole)['babel'] : whole);
}

export function itemsOf({ config, file }: BabelPart): readonly BabelItem[] {
  // A text is the name of another module, which the file passes on.
  if (typeof config !== 'object') return [{ kind: 'plugin', name: undefined, options: {}, file }];
  return (['preset', 'plugin'] as const).flatMap((kind) =>
    listIn(objectIn(config)[`${kind}s`]).flatMap((item) => {
      const [name, options] = listIn(item);
      const isKnown = typeof name === 'string' && options !== COMPUTED;
      return options === false
        ? []
        : { kind, name: isKnown ? name : undefined, options: objectIn(options), file };
    }),
  );
}

function appliesTo(
  { test, include, exclude }: Record<string, unknown>,
  folder: string,
  source: string,
): boolean {
  const matches = (pattern: unknown): boolean => {
    if (typeof pattern === 'string') return patternOf(slashed(resolve(folder, pattern))).test(source);
    return pattern instanceof RegExp && source.search(pattern) >= 0;
  };
  return (
    [test, include].every((one) => one === undefined || listIn(one).some(matches)) &&
    !listIn(exclude).some(matches)
  );
}

/** A path stands for all files below it, too. */
function patternOf(glob: string): RegExp {
  const escaped = glob.replace(/[$()+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(
    `^${escaped.replace(/\/\*\*|\*/g, (stars) => (stars === '*' ? '[^/]*' : '(/.*)?'))}(/|$)`,
  );
}
