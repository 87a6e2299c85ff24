/** Gives a host of `raftScenario()` the variables of its files, whose values stay out of the scenario. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'dotenv';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { noteIfSecret } from '../../engine/secrets/sources.ts';
import { interpolate, NO_VALUE, variablesIn } from '../project/env-files.ts';
import type { Environment, Service } from '../services/services.ts';
import { refuse, type RaftReplica } from './options.ts';

/** @param from the folder for relative paths. @throws ScenarioError */
export function withVariables(
  host: string,
  given: Service & Pick<RaftReplica, 'envFiles' | 'port'>,
  from: string,
  interpolateFrom: readonly string[] | undefined,
): Service {
  const { envFiles = [], port: _, ...service } = given;
  const { env, args } = service;
  const shared = new Map(
    interpolateFrom?.flatMap((file) => asCompose(file, bytesOf(from, file, 'interpolateFrom'))),
  );
  const own = new Map(
    envFiles.flatMap((file) => {
      const bytes = bytesOf(from, file, 'envFiles');
      return interpolateFrom === undefined ? Object.entries(parse(bytes)) : asCompose(file, bytes, shared);
    }),
  );
  const all = new Map([...own, ...shared]);
  const fill = (text: string): string =>
    interpolateFrom === undefined || typeof text !== 'string' ? text : filled(host, text, all);
  const withFiles = (values: Environment = {}): Environment =>
    Object.fromEntries([
      ...own,
      ...Object.entries(values).map(([name, value]) => [name, fill(value)] as const),
    ]);
  return {
    ...service,
    ...(Array.isArray(args) && { args: args.map(fill) }),
    env: typeof env === 'function' ? (replica) => withFiles(env(replica)) : withFiles(env),
  };
}

function bytesOf(from: string, file: string, option: string): Buffer {
  try {
    const bytes = readFileSync(resolve(from, file));
    noteIfSecret(slashed(resolve(from, file)), decodeText(bytes));
    return bytes;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return refuse(
      `${file} of ${option} cannot be read (${code})`,
      'Create that file, or write its variables into env.',
    );
  }
}

function asCompose(file: string, bytes: Buffer, outer?: ReadonlyMap<string, string>): [string, string][] {
  try {
    return [...variablesIn(file, decodeText(bytes), 'compose', (name) => outer?.get(name))];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return refuse(error.message.replace(/\.$/, ''), 'Correct that file.');
  }
}

function filled(host: string, text: string, values: ReadonlyMap<string, string>): string {
  const refuseText = (cause: string): never =>
    refuse(
      `${JSON.stringify(text)} of "${host}" ${cause}`,
      'Set its variables in a file of interpolateFrom, and write $$ for a plain dollar sign.',
    );
  const missing: string[] = [];
  const valueOf = (name: string): string | undefined => {
    if (!values.has(name)) missing.push(name);
    return values.get(name);
  };
  const result = interpolate(text, valueOf, refuseText, NO_VALUE);
  if (result.includes(NO_VALUE) && missing.length > 0)
    refuseText(`needs ${missing.join(', ')}, which no file sets`);
  return result.replaceAll(NO_VALUE, '');
}
