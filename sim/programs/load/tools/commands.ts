/** Finds the tool for TypeScript in the scripts of a `package.json`, with the flags that configure it. */
import { existsSync } from 'node:fs';
import { basename, extname, join, resolve } from 'node:path';
import parse from 'shell-quote/parse.js';
import { slashed } from '../../../platform/real-paths.ts';
import { dataIn, objectIn, readConfig } from './config-file.ts';
import { unfollowedPreload, type Options, type Tool, type Unfollowed } from './settings.ts';

type Words = readonly string[];
type Variables = { readonly [name: string]: string | undefined };
type Tools = readonly (readonly [Tool['name'], RegExp])[];

/** These run TypeScript: as commands, or as modules for `--require`, `--import` and `--loader`. */
const RUNNERS: Tools = [
  ['ts-node', /^(ts-node(-[a-z-]+|\/.*)?|tsnd)$/],
  ['tsx', /^(tsx(\/.*)?|esno|esr|esbuild-register|@swc-node\/register(\/.*)?)$/],
  ['babel', /^(babel-node|babel-watch|@babel\/register)$/],
  ['swc', /^@swc\/register$/],
];
/** These write JavaScript, but only for the files that their command names. */
const COMPILERS: Tools = [
  ['babel', /^babel$/],
  ['swc', /^swc$/],
  ['tsx', /^(esbuild|tsup(-node)?)$/],
];
const TSC: Tools = [['tsc', /^(t?tsc|tspc|tsc-watch)$/]];
const JAVASCRIPT = /\.[cm]?js$/;
const ONLY_TYPES = /^--(noEmit|emitDeclarationOnly)$/i;
/** Ends scripts that call each other in a circle. */
const DEPTH_MAX = 5;

/**
 * The tool that runs or builds the program in production. A project may use other tools for development, for
 * its tests, or for its front end.
 * @param folder of the package
 * @returns null if the scripts show no tool
 */
export function toolInScripts(folder: string, manifest: object, entry: string, env: Variables): Tool | null {
  const scripts = objectIn(objectIn(manifest)['scripts']);
  const names = Object.keys(scripts);
  const commandsOf = (...given: Words): readonly Words[] =>
    given
      .flatMap((name) => commandsIn(scripts[name], scripts))
      .map((words) => withNodemon(words, folder, manifest))
      .filter((words) => !words.some((word) => ONLY_TYPES.test(word)));
  const toolIn = (commands: readonly Words[], tools: Tools): Tool | null => {
    for (const [name, pattern] of tools) {
      const words = commands.find((one) => one.some((word) => pattern.test(plainName(word))));
      if (words !== undefined) return toolOfCommand(name, words, folder, env);
    }
    return null;
  };
  const runnerOfEntry = (...given: Words): Tool | null => {
    const words = commandsOf(...given).find((one) =>
      one.some((word) => [word, `${word}.ts`].some((path) => pathIn(folder, path) === entry)),
    );
    if (words === undefined) return null;
    const tool: Tool | null = toolIn([words], RUNNERS) ?? (stripsTypes(words) ? { name: 'node' } : null);
    return tool && { ...tool, preloads: preloadsIn(words, folder) };
  };
  const lastRunnerOf = (name: string): Tool | null => toolIn(commandsOf(name).slice(-1), RUNNERS);

  const hasStart = 'start' in scripts;
  const hasBuild = 'build' in scripts || toolIn(commandsOf(...names), TSC) !== null;
  const shipsBuild = hasStart
    ? hasBuild && (runnerOfEntry('start') ?? lastRunnerOf('start')) === null
    : toolIn(commandsOf('build'), TSC) !== null;
  if (!shipsBuild) {
    const runner = runnerOfEntry('start', 'dev', ...names) ?? lastRunnerOf('start') ?? lastRunnerOf('dev');
    if (runner !== null) return runner;
  } else if (!mayRunBuildOf(entry, commandsOf('start'), commandsOf(...names))) {
    // A worker may run from its source, beside a server that is built.
    const runner = runnerOfEntry(...names.filter((name) => name !== 'dev'));
    if (runner !== null) return runner;
  }
  const built = commandsOf('start', 'build', ...(shipsBuild ? [] : ['dev']));
  const ofEntry = built.filter((words) =>
    words.some((word) => `${entry}/`.startsWith(`${pathIn(folder, word)}/`)),
  );
  // A build that uses Babel often runs `tsc` for the types only, so `tsc` is last.
  const compiler = toolIn(ofEntry, COMPILERS);
  if (compiler !== null || !hasBuild) return compiler;
  // A build in two formats has two projects, and nothing says which of them runs.
  const isAmbiguous = new Set(built.flatMap((words) => flagIn(words, '-p', '--project') ?? [])).size > 1;
  return { ...(!isAmbiguous && toolIn(built, TSC)), name: 'tsc', isOnlyBuild: !hasStart };
}

/** Whether a script runs `dist/main.js` for `src/main.ts`, or `start` does not show which file it runs. */
function mayRunBuildOf(entry: string, start: readonly Words[], all: readonly Words[]): boolean {
  const stem = basename(entry, extname(entry));
  const isBuild = (word: string): boolean => JAVASCRIPT.test(word) && basename(word, extname(word)) === stem;
  return (
    all.flat().some(isBuild) || (start.length > 0 && !start.flat().some((word) => JAVASCRIPT.test(word)))
  );
}

/** The modules that a command runs before the program, without the tool itself. */
function preloadsIn(words: Words, folder: string): readonly Unfollowed[] {
  return words.flatMap((word, at) => {
    const flag = /^(-r|--require|--import)(=|$)/.exec(word)?.[1];
    const name = flag && flagIn(words.slice(at), flag);
    if (name === undefined || RUNNERS.some(([, one]) => one.test(plainName(name)))) return [];
    return unfollowedPreload(flag === '--import' ? flag : '--require', name, `${folder}/package.json`);
  });
}

/** @param env the variables of the service, which win over those that the command sets */
export function toolOfCommand(name: Tool['name'], words: Words, folder: string, env: Variables): Tool {
  const variable = (key: string): string | undefined =>
    env[key] ?? words.find((word) => word.startsWith(`${key}=`))?.slice(key.length + 1);
  const withProject = (given: string | undefined, from = folder): Tool => {
    if (given === undefined) return { name };
    const nested = pathIn(from, join(given, 'tsconfig.json'));
    return { name, project: existsSync(nested) ? nested : pathIn(from, given) };
  };
  if (name === 'tsc') return withProject(flagIn(words, '-p', '--project'));
  if (name === 'tsx') return withProject(flagIn(words, '--tsconfig') ?? variable('TSX_TSCONFIG_PATH'));
  if (name === 'ts-node') {
    const cwd = flagIn(words, '--cwd', '--dir') ?? variable('TS_NODE_CWD') ?? variable('TS_NODE_DIR');
    const skips =
      words.some((word) => /^--skip-?project$/i.test(word)) ||
      /^(y|yes|true|1|on)$/i.test(variable('TS_NODE_SKIP_PROJECT') ?? '');
    const project = flagIn(words, '-P', '--project') ?? variable('TS_NODE_PROJECT');
    return {
      ...(skips ? { name, project: null } : withProject(project, pathIn(folder, cwd ?? '.'))),
      optionsOfFlag: optionsIn(flagIn(words, '-O', '--compiler-options', '--compilerOptions')),
      optionsOfVariable: optionsIn(variable('TS_NODE_COMPILER_OPTIONS')),
    };
  }
  const configFile = flagIn(words, '--config-file');
  const envName = flagIn(words, '--env-name') ?? variable('BABEL_ENV') ?? variable('NODE_ENV');
  return {
    name,
    ...(configFile !== undefined && { configFile: pathIn(folder, configFile) }),
    ...(envName !== undefined && { envName }),
  };
}

/** The simple commands of a script, with those of the scripts that it calls. */
function commandsIn(script: unknown, scripts: Record<string, unknown>, depth = 0): readonly Words[] {
  if (typeof script !== 'string' || depth > DEPTH_MAX) return [];
  return splitCommands(script).flatMap((words) => {
    const at = words.findIndex((word) => /^(npm|pnpm|yarn)$/.test(word));
    const [called = '', ...args] =
      at < 0 ? [] : words.slice(at + 1).filter((word) => !/^(run|--)$/.test(word));
    if (!Object.hasOwn(scripts, called)) return [words];
    return commandsIn(scripts[called], scripts, depth + 1).map((inner) => [
      ...words.slice(0, at),
      ...inner,
      ...args,
    ]);
  });
}

function splitCommands(script: string, wordsOf = wordsIn): readonly Words[] {
  const commands: string[][] = [[]];
  for (const token of tokensOf(script)) {
    if (typeof token === 'string') commands.at(-1)!.push(...wordsOf(token));
    else if ('op' in token && /^(&&?|;|\|\|)$/.test(token.op)) commands.push([]);
  }
  return commands.filter((words) => words.length > 0);
}

function tokensOf(script: string): readonly parse.ParseEntry[] {
  try {
    return parse(script);
  } catch {
    // The library does not know all of a shell's substitutions. The other scripts still count.
    return [];
  }
}

/** One word may hold a command, as in `--exec "ts-node -T"`. */
function wordsIn(token: string): Words {
  const isCommand = token.includes(' ') && !/^(\w+=|--[\w-]+=)?\{/.test(token);
  return isCommand
    ? splitCommands(token.replace(/^(NODE_OPTIONS|--exec)=/, ''), (word) => [word]).flat()
    : [token];
}

/** nodemon takes its command from its own configuration, and otherwise runs TypeScript with ts-node. */
function withNodemon(words: Words, folder: string, manifest: object): Words {
  const hasCommand = words.some(
    (word) => /^(-x|--exec)$/.test(word) || RUNNERS.some(([, one]) => one.test(word)),
  );
  if (!words.includes('nodemon') || hasCommand) return words;
  const file = pathIn(folder, flagIn(words, '--config') ?? 'nodemon.json');
  const { exec, execMap } = objectIn(readConfig(file) ?? objectIn(manifest)['nodemonConfig']);
  const command =
    exec ?? objectIn(execMap)['ts'] ?? (words.some((word) => word.endsWith('.ts')) && 'ts-node');
  return [...words, ...(typeof command === 'string' ? (splitCommands(command).at(-1) ?? []) : [])];
}

/** Whether Node itself runs the TypeScript of this command. */
function stripsTypes(words: Words): boolean {
  const loads = words.some((word) => /^(-r|--(require|import|(experimental-)?loader))(=|$)/.test(word));
  return words.includes('node') && !loads && !words.some((word) => JAVASCRIPT.test(word));
}

/** `--import=tsx` and `./node_modules/.bin/tsx` name the same tool. */
function plainName(word: string): string {
  return word.replace(/^--[\w-]+=/, '').replace(/^.*node_modules\/(\.bin\/)?/, '');
}

function flagIn(words: Words, ...names: Words): string | undefined {
  const at = words.findIndex((word) => names.includes(word.split('=')[0]!));
  return at < 0 ? undefined : (words[at]!.split(/=(.*)/s)[1] ?? words[at + 1]);
}

function optionsIn(json: string | undefined): Options {
  return json === undefined ? {} : objectIn(dataIn(json, false));
}

function pathIn(folder: string, path: string): string {
  return slashed(resolve(folder, path));
}
