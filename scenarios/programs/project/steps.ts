/** Follows a command through scripts and wrappers, down to the programs that it starts. It runs nothing. */
import { posix } from 'node:path';
import { z } from 'zod';
import { jsonIn } from '../../../core/text/plain-data.ts';
import type { CommandLine } from './compose.ts';
import { merged, readEnvFile, type Grammar, type Variables } from './env-files.ts';
import { type Manifest } from './manifest.ts';
import { fileOfTool, isInstalledFile, nestEntry, sourceOf, toolOfFile } from './program-files.ts';
import type { Project } from './project.ts';
import { leadingOptions, optionIn, simpleCommands } from './shell.ts';

/** A file of the project, or else a tool such as `knex`. */
export interface Step {
  readonly file?: string;
  readonly tool?: string;
  /** The build that the command names, if `file` is its source. It need not exist. */
  readonly built?: string;
  /** `file` is that build. */
  readonly isBuild?: true;
  readonly args: readonly string[];
  /** The command sets these variables. */
  readonly env: Variables;
  /** The variables of files that it loads. They replace no others. */
  readonly loaded: Variables;
  /** `--require ./tracing.js` */
  readonly preloads: readonly string[];
}

type Setting = Pick<Step, 'env' | 'loaded' | 'preloads'>;

/** Ends scripts that call each other in a circle. */
const maxCommands = 500;
const nodeLike =
  /^(node(js)?|ts-node(-esm|-dev|-script|-transpile-only)?|tsnd|tsx|babel-node|swc-node|esno|esr|vite-node|jiti|node-dev|bun)$/;
const nodeValue =
  /^(-[rPCO]|--(require|import|(experimental-)?loader|env-file(-if-exists)?|project|tsconfig|conditions|watch-path|ignore(-watch)?|exclude|include|extensions|compiler(-options)?|title|presets))$/;
/** Stormglass compiles TypeScript and resolves its aliases itself. */
const compilerHook =
  /^(ts-node|tsx|tsconfig-paths|esbuild-register|source-map-support|jiti|@swc(-node)?\/register|@babel\/register|@poppinss\/ts-exec)/;
const wrapper = /^(exec|env|cross-env(-shell)?|dumb-init|tini|time|nohup|npx|pnpx|bunx|corepack)$/;
const waiter = /^(wait-for(-it)?(\.sh)?|wait-on|doppler|infisical)$/;

export class StepFinder {
  readonly #project: Project;
  readonly #ofEnvFile: (loaded: Variables) => Variables;
  readonly #manifest: Manifest;
  readonly #known: Variables;
  #left = 0;

  /**
   * @param known the variables that commands may use
   * @param ofEnvFile changes the variables of each env file that a command loads
   */
  constructor(
    project: Project,
    manifest: Manifest,
    known: Variables,
    ofEnvFile = (loaded: Variables) => loaded,
  ) {
    this.#ofEnvFile = ofEnvFile;
    this.#project = project;
    this.#manifest = manifest;
    this.#known = known;
  }

  stepsOf(command: CommandLine): Step[] {
    this.#left = maxCommands;
    const setting = { env: new Map(), loaded: new Map(), preloads: [] };
    return typeof command === 'string' ? this.#script(command, setting) : this.#command(command, setting);
  }

  #script(text: string, outer: Setting, given?: readonly string[]): Step[] {
    let setting = outer;
    return simpleCommands(text, merged(this.#known, outer.env), given).flatMap((words) => {
      if (words[0] !== 'export' && words[0] !== 'set') return this.#command(words, setting);
      setting = withAssignments(setting, words);
      return [];
    });
  }

  #command(words: readonly string[], setting: Setting): Step[] {
    const [first, ...args] = words;
    if (first === undefined || (this.#left -= 1) < 0) return [];
    if (/^\w+=/.test(first)) return this.#command(args, withAssignments(setting, [first]));
    const name = posix.basename(first).replace(/(.)@.*/, '$1');
    if (wrapper.test(name)) return this.#line(leadingOptions(args, /^(-p|--package)$/).rest, setting);
    if (waiter.test(name))
      return args.includes('--') ? this.#line(args.slice(args.indexOf('--') + 1), setting) : [];
    if (/^(gosu|su-exec)$/.test(name)) return this.#command(args.slice(1), setting);
    if (/^(npm|pnpm|yarn)$/.test(name) || (name === 'bun' && args[0] === 'run'))
      return this.#manager(name, args, setting);
    if (/^(env-cmd|dotenvx?)$/.test(name)) return this.#envLoader(name, args, setting);
    if (/^(npm-run-all|run-[sp]|concurrently)$/.test(name)) return this.#several(name, args, setting);
    if (/^(ba|a|da|z)?sh$/.test(name)) return this.#shell(args, setting);
    if (name.endsWith('.sh') || name.includes('entrypoint')) return this.#shell(words, setting);
    if (/^docker(-compose)?$/.test(name)) return this.#command(inContainer(args), setting);
    if (name === 'nodemon') return this.#nodemon(args, setting);
    if (/^pm2(-runtime|-dev|-docker)?$/.test(name)) return this.#pm2(args, setting);
    if (name === 'nest' && args[0] === 'start') return this.#node([nestEntry(this.#project, args)], setting);
    if (nodeLike.test(name)) return this.#node(args, setting);
    return first.includes('/') ? this.#node(words, setting) : [{ ...setting, tool: name, args }];
  }

  /** A wrapper may get its command as one word. */
  #line(words: readonly string[], setting: Setting): Step[] {
    return words.length === 1 ? this.#script(words[0]!, setting) : this.#command(words, setting);
  }

  #manager(manager: string, words: readonly string[], setting: Setting): Step[] {
    const [verb, ...after] = leadingOptions(words, /^(--filter|-F|--prefix|-C|--cwd|-w)$/).rest;
    if (verb === undefined) return [];
    const { rest } = leadingOptions(after, /^$/);
    if (/^(exec|dlx|x)$/.test(verb)) return this.#command(rest, setting);
    const [name = '', ...args] = /^run(-script)?$/.test(verb) ? rest : [verb, ...after];
    const { scripts } = this.#manifest;
    if (!Object.hasOwn(scripts, name))
      return manager === 'npm' ? [] : this.#command([name, ...args], setting);
    const passed = args.filter((word) => word !== '--');
    return [
      ...this.#script(scripts[`pre${name}`] ?? '', setting),
      ...this.#script(`${scripts[name]} "$@"`, setting, passed),
      ...this.#script(scripts[`post${name}`] ?? '', setting),
    ];
  }

  #envLoader(tool: string, words: readonly string[], setting: Setting): Step[] {
    const withValue = /^(-[efv]|--(file|env-file|environments?))$/;
    const own = words.slice(words[0] === 'run' ? 1 : 0);
    // `dotenv -c` may or may not have a value.
    const rest = words.includes('-c') && own.includes('--') ? own.slice(own.indexOf('--') + 1) : undefined;
    const given = leadingOptions(own, withValue);
    const values = given.options.map(([, value]) => value);
    const grammar = tool === 'env-cmd' ? 'dotenv' : 'dotenv-expand';
    return this.#command(
      rest ?? given.rest,
      this.#loading(withAssignments(setting, values), values, grammar),
    );
  }

  #loading(setting: Setting, files: readonly string[], grammar: Grammar): Setting {
    const there = files.filter((file) => this.#project.has(file) && !/\.(js|json)$/.test(file));
    return {
      ...setting,
      loaded: merged(
        setting.loaded,
        ...there.map((file) => this.#ofEnvFile(readEnvFile(this.#project, file, grammar))),
      ),
    };
  }

  #several(tool: string, words: readonly string[], setting: Setting): Step[] {
    return words
      .filter((word) => !word.startsWith('-'))
      .map((word) =>
        tool === 'concurrently' ? word.replace(/^(npm|pnpm|yarn):/, 'npm run ') : `npm run ${word}`,
      )
      .flatMap((line) => this.#script(line, setting));
  }

  #shell(words: readonly string[], setting: Setting): Step[] {
    const { options, rest } = leadingOptions(words, /^-o$/);
    const [script = '', ...args] = rest;
    if (options.some(([name]) => /^-\w*c/.test(name))) return this.#script(script, setting);
    // An image has its scripts in other folders than the project.
    const file = [posix.normalize(script), ...this.#project.files].find(
      (path) => posix.basename(path) === posix.basename(script) && this.#project.has(path),
    );
    return file === undefined
      ? this.#command(args, setting)
      : this.#script(this.#project.peek(file), setting, args);
  }

  #nodemon(words: readonly string[], setting: Setting): Step[] {
    const settings = jsonIn(this.#project.peek(optionIn(words, /^--config$/) ?? 'nodemon.json'));
    const configured = z.object({ exec: z.string() }).safeParse(settings ?? this.#manifest['nodemonConfig']);
    const own = /^(-[weixd]|--(watch|ext|ignore|exec|delay|config|signal))$/;
    const rest = words.filter((word, at) => !own.test(word.split('=')[0]!) && !own.test(words[at - 1] ?? ''));
    const exec = optionIn(words, /^(-x|--exec)$/) ?? configured.data?.exec ?? 'node';
    return this.#script(`${exec} "$@"`, setting, rest);
  }

  #pm2(words: readonly string[], setting: Setting): Step[] {
    const target = words.find((word) => !word.startsWith('-') && /[./]/.test(word)) ?? 'ecosystem.config.js';
    if (!/ecosystem|pm2|\.(json|ya?ml)$|\.config\./.test(target)) return this.#node([target], setting);
    const scripts = this.#project.peek(target).matchAll(/\bscript["']?\s*:\s*["'`]?([^\s"'`,]+)/g);
    return [...scripts].flatMap(([, script]) => this.#node([script!], setting));
  }

  #node(words: readonly string[], outer: Setting): Step[] {
    const { options, rest } = leadingOptions(
      words.slice(/^(watch|run)$/.test(words[0] ?? '') ? 1 : 0),
      nodeValue,
    );
    const [path, ...args] = rest;
    if (path === undefined || options.some(([name]) => /^(-e|-p|--eval|--test)$/.test(name))) return [];
    if (options.some(([name]) => name === '--run')) return this.#manager('npm', ['run', ...rest], outer);
    const preloads = options
      .filter(([name, value]) => /^(-r|--require|--import)$/.test(name) && !compilerHook.test(value))
      .map(([name, value]) => {
        const file = /^[./]/.test(value) ? sourceOf(this.#project, value) : undefined;
        return `${name === '-r' ? '--require' : name} ${file === undefined ? value : `./${file}`}`;
      });
    const envFiles = options.filter(([name]) => name.startsWith('--env-file')).map(([, value]) => value);
    const setting = {
      ...this.#loading(outer, envFiles, 'dotenv'),
      preloads: [...outer.preloads, ...preloads],
    };
    const tool = toolOfFile(path);
    if (tool !== undefined) return this.#inPackage(tool, path, args, setting);
    const file = sourceOf(this.#project, path === '.' ? this.#manifest.main || 'index' : path);
    return [
      {
        ...setting,
        ...(file === undefined ? { tool: posix.basename(path) } : { file }),
        ...(file?.startsWith(posix.normalize(path)) === false &&
          path !== '.' && { built: posix.normalize(path) }),
        args,
      },
    ];
  }

  /** A package may have no command, and then a script names its file. */
  #inPackage(tool: string, path: string, args: readonly string[], setting: Setting): Step[] {
    const steps = this.#command([tool, ...args], setting);
    const file = posix.normalize(path);
    const hasCommand =
      steps[0]?.tool !== tool || fileOfTool(this.#project, this.#manifest, tool) !== undefined;
    const isOwnFile = !hasCommand && isInstalledFile(this.#project, file);
    return isOwnFile ? [{ ...setting, tool: file, args }] : steps;
  }
}

/** The command of `docker exec NAME …` and `docker compose run NAME …`. */
function inContainer(words: readonly string[]): string[] {
  const at = words.findIndex((word) => word === 'exec' || word === 'run');
  return at < 0 ? [] : leadingOptions(words.slice(at + 1), /^(-[euwvp]|--(env|user|name))$/).rest.slice(1);
}

function withAssignments(setting: Setting, words: readonly string[]): Setting {
  const pairs = words.filter((word) => /^\w+=/.test(word)).map((word) => word.split(/=(.*)/s));
  return {
    ...setting,
    env: merged(setting.env, new Map(pairs.map(([name, value]) => [name!, value || null]))),
  };
}
