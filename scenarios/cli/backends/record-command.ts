/** Runs the user's command for `stormglass record`, and collects what its Node processes have served. */
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { exchangesOf, type Exchange } from '../../backends/recorded/har.ts';
import { hookText, nodeWrapperText, type HookLine } from '../../backends/recorded/hook.ts';
import type { Secrets } from '../../backends/recorded/signatures.ts';
import { parsed } from '../../programs/services/journeys/fields.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';

export interface Served extends Pick<Secrets, 'variables'> {
  readonly exchanges: readonly Exchange[];
}

/** Runs the command to its end. The raw entries stay in a folder that only the user can read. */
export async function served(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  outlet: Outlet,
): Promise<Served> {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-record-'));
  try {
    outlet.say(['Recording. If the command is a server, use it now, and then press Ctrl-C.', '']);
    const code = await run(command, { ...env, ...hookIn(folder, env) });
    outlet.say(code === 0 || code === null ? [''] : ['', `The command ended with exit code ${code}.`]);
    return servedIn(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes the hook. @returns the variables that make Node load it */
function hookIn(folder: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const hook = join(folder, 'hook.cjs');
  writeFileSync(hook, hookText);
  const options = { NODE_OPTIONS: `--require ${JSON.stringify(hook)} ${env['NODE_OPTIONS'] ?? ''}` };
  if (process.platform === 'win32') return options;
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'node'), nodeWrapperText(hook, bin), { mode: 0o700 });
  return { ...options, PATH: bin + delimiter + (env['PATH'] ?? '') };
}

function servedIn(folder: string): Served {
  const lines = readdirSync(folder)
    .filter((name) => name.endsWith('.jsonl'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n'))
    .flatMap((line) => (parsed(line) as HookLine | undefined) ?? []);
  const entries = new Map(lines.flatMap((line) => ('id' in line ? [[line.id, line] as const] : [])));
  const exchanges = exchangesOf([...entries.values()]);
  const sources = [...new Set(exchanges.map(({ source }) => source))];
  const variables = lines.flatMap((line) => ('variables' in line ? Object.entries(line.variables) : []));
  return {
    exchanges: exchanges.map((one) => ({ ...one, source: String(sources.indexOf(one.source) + 1) })),
    variables: [...new Map(variables.map((one) => [one.join('='), one])).values()],
  };
}

/** @returns its exit code; null: a signal has ended it */
async function run([program, ...words]: readonly string[], env: NodeJS.ProcessEnv): Promise<number | null> {
  // On Windows, npm and its kind are scripts for the shell.
  const child =
    process.platform === 'win32'
      ? spawn([program!, ...words].map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(' '), {
          env,
          stdio: 'inherit',
          shell: true,
        })
      : spawn(program!, words, { env, stdio: 'inherit' });
  // A terminal sends its Ctrl-C to the command, too.
  const forward = (signal: NodeJS.Signals): void =>
    void ((signal !== 'SIGINT' || !process.stdin.isTTY) && child.kill(signal));
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, forward);
  try {
    return await new Promise((ended, failed) => child.on('exit', ended).on('error', failed));
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code;
    throw new InputError('BAD_OPTION', `the command ${program} cannot be run (${why}).`, [
      'try: npx stormglass record -- npm test',
    ]);
  } finally {
    for (const signal of signals) process.off(signal, forward);
  }
}
