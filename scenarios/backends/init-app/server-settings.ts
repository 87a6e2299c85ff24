/** For `init app`: derives a simulated server's options from its container, and notes what is left out. */
import type { Argument, ServerOptions } from '../../../sim/programs/servers/index.ts';
import type { Launcher } from './launcher.ts';
import { imageName } from './server-kinds.ts';
import type { Server } from './servers.ts';
import { NO_VALUE } from '../../programs/project/env-files.ts';
import { simpleCommands } from '../../programs/project/shell.ts';

const configFile = /\.(conf|cnf|ya?ml|toml)$/;
/** Notes name no values, which may be secret, and no name that may be a value. */
const plainName = /^-{0,2}[\w.-]{1,64}$/;

export interface ServerSettings {
  readonly options: ServerOptions;
  readonly notes: readonly string[];
}

export function settingsOf(server: Server, launcher: Launcher): ServerSettings {
  const { kind, container } = server;
  const words = wordsOf(server);
  const all = argumentsIn(words, kind.settingOption).filter(
    ({ name }) => kind.needlessArgument?.test(name) !== true,
  );
  // With `lock_timeout=${SECONDS}s`, the server would get the value "s".
  const unset = all.filter(({ name, value }) => (name + value).includes(NO_VALUE));
  const given = all.filter((one) => !unset.includes(one));
  const left = new Set(given);
  const take = (isWanted: (one: Argument) => boolean): Argument[] => {
    const taken = given.filter((one) => isWanted(one) && !launcher.isSecret(one.name, one.value));
    for (const one of taken) left.delete(one);
    return taken;
  };
  const { passwords, users } = launcher.environment;
  const options =
    kind.optionsOf?.({ take, password: passwords.get(server), users: users.get(server)! }) ?? {};
  if (container === undefined) return { options, notes: [] };
  const names = plainNamesOf([...left]);
  const unsetNames = plainNamesOf(unset);
  const hasFile = words.some((word) => configFile.test(word));
  const extra = kind.images?.find(({ image }) => image.test(imageName(container)));
  const whose = `the service "${container.name}"`;
  return {
    options,
    notes: [
      names.length > 0 &&
        `These settings of ${whose} are left out: ${names.join(', ')}. If the application depends on one, see the options of ${kind.name}().`,
      unsetNames.length > 0 &&
        `These settings of ${whose} are left out, because no committed file gives their variables a value: ${unsetNames.join(', ')}. If the application depends on one, add it to the options of ${kind.name}().`,
      hasFile &&
        `The configuration file of ${whose} is not read. Copy what matters into the options of ${kind.name}().`,
      extra !== undefined &&
        `The image of ${whose} adds ${extra.adds}. ${extra.needs === undefined ? 'That is not simulated' : `A run gets that from the package ${extra.needs.replace(/(.)@.*/, '$1')}`}.`,
    ].filter((note) => note !== false),
  };
}

function plainNamesOf(settings: readonly Argument[]): string[] {
  return [...new Set(settings.map(({ name }) => name).filter((name) => plainName.test(name)))];
}

/** The packages for what the image of its container adds. */
export function packagesForImage({ kind, container }: Server): string[] {
  const images = kind.images?.filter(({ image }) => container && image.test(imageName(container))) ?? [];
  return images.flatMap(({ needs }) => needs ?? []);
}

/**
 * The words that start the server, with `NO_VALUE` wherever a variable has no value. In a shell script, only
 * the command that starts the server counts.
 */
function wordsOf({ kind, container }: Server): string[] {
  const { markedLines = [], env = new Map<string, string | null>() } = container ?? {};
  const split = (line: string | readonly string[]): readonly string[] =>
    typeof line === 'string'
      ? simpleCommands(line.replaceAll(/\n(?=\s*-)/g, ' '), env, [], NO_VALUE).flat()
      : line;
  const all = markedLines.flatMap(split);
  const isShell = /(^|\/)(ba|a)?sh$/.test(all[0] ?? '') && /^-\w*c$/.test(all[1] ?? '');
  const startsServer = (words: readonly string[]): boolean =>
    words
      .filter((word) => word !== NO_VALUE)
      .some(
        (word, i, known) =>
          i < 4 && kind.program?.test(word) === true && /^(-|$)|\.conf$/.test(known[i + 1] ?? ''),
      );
  const own = isShell ? (simpleCommands(all[2] ?? '', env, [], NO_VALUE).findLast(startsServer) ?? []) : all;
  return [...own, ...(kind.argumentVariables ?? []).flatMap((name) => split(env.get(name) ?? ''))];
}

/** @param settingOption after `-c`, the word `a=b` is the same as `--a=b` */
function argumentsIn(words: readonly string[], settingOption?: string): Argument[] {
  return words.flatMap((word, at): Argument[] => {
    if (!/^--?[a-z]/i.test(word)) return [];
    const next = words[at + 1] ?? '-';
    const isSetting = settingOption !== undefined && word.startsWith(settingOption);
    const text = isSetting ? `--${word.slice(settingOption.length).trim() || next}` : word;
    const [name = '', value] = text.split(/[= ](.*)/s);
    return [{ name, value: value ?? (/^-(\D|$)/.test(next) ? '' : next) }];
  });
}
