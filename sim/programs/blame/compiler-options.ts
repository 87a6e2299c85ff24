/**
 * A program may fail because the loader has compiled its TypeScript without a plugin or an option that it
 * needs. That is no violation. But most programs run well without their plugins, and a refusal must not hide
 * a true bug. So an option is refused only if the failure itself points to it. Otherwise a hint names it.
 */
import { isError } from '../../../core/text/realms.ts';
import { CannotRun } from '../../cannot-run.ts';
import { readSourceText } from '../../platform/source-map.ts';
import { framesIn, realStack } from '../errors/stack.ts';
import { missingOf } from '../load/resolve.ts';
import type { Unfollowed } from '../load/tools/settings.ts';
import { isTypeScript, settingsOf } from '../load/typescript/tsconfig.ts';
import { missingIn } from '../node/process/environment.ts';
import type { Guest } from '../program/guest.ts';
import { ABOUT_UNDEFINED, missingDecoratorOption, type Frame } from './decorators.ts';

/** An option that a failure may come from. */
interface Suspect {
  /** A sentence without its full stop. */
  readonly what: string;
  /** A step for the user, in lower case and without a full stop. */
  readonly next: string;
  /** Whether the failure itself points to the option. */
  readonly isCause: boolean;
}

/**
 * @param failure an error, or the last lines of a program that has called `process.exit`
 * @returns null if no option explains it. The message has no full stop
 */
export function causeInCompilerOptions(
  guest: Guest,
  failure: Error | string,
  stack: string,
): CannotRun | null {
  const cause = suspectsOf(guest, failure, stack).find(({ isCause }) => isCause);
  if (cause === undefined) return null;
  const message = `it failed with "${summaryOf(failure)}". ${cause.what}`;
  return new CannotRun('UNSUPPORTED', message, `${cause.next[0]!.toUpperCase()}${cause.next.slice(1)}.`);
}

/** Lines for a violation, which name the options that may have to do with it. */
export function hintsOfCompilerOptions(guest: Guest, error: unknown): readonly string[] {
  if (!isError(error)) return [];
  const lines = suspectsOf(guest, error, String(error.stack)).flatMap(({ what, next }) => [
    `${what}.`,
    `try: if the program needs that, ${next}`,
  ]);
  return lines.filter((line, at) => lines.lastIndexOf(line) === at);
}

function suspectsOf(guest: Guest, failure: Error | string, stack: string): readonly Suspect[] {
  const frames = framesIn(stack).flatMap(frameOf);
  const files = [...frames.map(({ file }) => file), guest.program.entry];
  const sources = [...new Set(files)].filter(
    (file) => isTypeScript(file) && !file.includes('/node_modules/'),
  );
  if (sources.length === 0) return [];
  const text = String(failure);
  const isAtStart = failsAtStart(guest, text);
  const thrower = frames[0]?.file ?? '';
  const name = /^ReferenceError: ([\w$]+) is not defined/m.exec(text)?.[1];
  const lacksSomething = name !== undefined || missingOf(failure) !== undefined;
  const ofOption = (one: Unfollowed, isToolNamed: boolean): readonly Suspect[] => {
    if (one.preload !== undefined && isPreloaded(guest, one.preload.flag)) return [];
    if (one.clue !== undefined) {
      const fits = isAtStart && one.clue.test(readSourceText(thrower) ?? '');
      return fits ? [{ ...wordsFor(one), isCause: isToolNamed && ABOUT_UNDEFINED.test(text) }] : [];
    }
    const isCause =
      thrower.includes(`/node_modules/${one.packageName}/`) ||
      (isToolNamed && name !== undefined && defines(one, name));
    return isCause || isAtStart || lacksSomething ? [{ ...wordsFor(one), isCause }] : [];
  };
  const ofTools = sources
    .map(settingsOf)
    .flatMap(({ unfollowed, isToolNamed }) => unfollowed.flatMap((one) => ofOption(one, isToolNamed)));
  const missing = isAtStart ? missingDecoratorOption(text, frames, sources) : null;
  if (missing === null) return ofTools;
  const { source, setting, why, isCause } = missing;
  const file = settingsOf(source).config?.path;
  const what = `${why}, because ${file === undefined ? 'there is no tsconfig.json with' : `${file} does not have`} ${setting}`;
  const next = `put ${setting} into "compilerOptions" of ${file ?? 'a new tsconfig.json'}`;
  return [...ofTools, { what, next, isCause }];
}

function wordsFor({ option, file, preload }: Unfollowed): Omit<Suspect, 'isCause'> {
  return {
    what: `Stormglass ran the program without ${option} in ${file}`,
    next:
      preload === undefined
        ? 'build the project with its own tool, and give the built file to `run`'
        : `give its service env: { NODE_OPTIONS: '${preload.flag}' }`,
  };
}

/** Whether the user has taken the step of `wordsFor`. */
function isPreloaded({ program }: Guest, flag: string): boolean {
  return program.env['NODE_OPTIONS']?.includes(flag.slice(flag.indexOf(' ') + 1)) === true;
}

/** Whether the configuration of a plugin has this name, or a preloaded file makes it a global. */
function defines({ file, preload }: Unfollowed, name: string): boolean {
  const hasName = (text: string): boolean => text.split(/[^\w$]+/).includes(name);
  // Configurations have the names of CommonJS for other reasons.
  if (preload === undefined)
    return !/^(module|exports|require|__\w+name)$/.test(name) && hasName(readSourceText(file) ?? '');
  return ['', '.ts', '.js']
    .flatMap((ending) => readSourceText(preload.path + ending)?.split('\n') ?? [])
    .some((line) => /\bglobal(This)?\b/.test(line) && hasName(line));
}

/** Whether the first start has failed while modules were loading, and not for want of a variable. */
function failsAtStart(guest: Guest, text: string): boolean {
  const words = new Set(text.split(/\W+/));
  const { env } = guest.globals['process'] as NodeJS.Process;
  // A child process is often a command, which does all its work while it loads.
  const isFirstStart = guest.ports.boot === 1 && guest.program.process === undefined;
  return guest.isLoading && isFirstStart && !missingIn(env).some(({ name }) => words.has(name));
}

function frameOf(text: string): readonly Frame[] {
  const [, name = '', file, line] = /^at (?:(.*?) \()?(.+?):(\d+)(:\d+)?\)?$/.exec(realStack(text)) ?? [];
  return file === undefined ? [] : [{ name, file, line: Number(line) }];
}

function summaryOf(failure: Error | string): string {
  if (typeof failure !== 'string') return String(failure).split('\n')[0]!;
  return failure.split('\n').findLast((line) => /^\S/.test(line)) ?? 'process.exit()';
}
