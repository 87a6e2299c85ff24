/** `stormglass record`: writes a clean HAR file, from a command's requests or from a file of another tool. */
import { spawn } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { visibleInLine } from '../../core/text/visible.ts';
import { exitCodes } from '../../reports/result/verdict.ts';
import { counted, exact, hanging } from '../../reports/words/figures.ts';
import { CannotRun } from '../../sim/cannot-run.ts';
import { slashed } from '../../sim/platform/real-paths.ts';
import { cleaned, type Cleaned } from '../backend/recorded/clean.ts';
import {
  exchangesOf,
  harText,
  MEGABYTES_MAX,
  readHar,
  type Exchange,
  type Recording,
} from '../backend/recorded/har.ts';
import { hookText } from '../backend/recorded/hook.ts';
import { journeysOf } from '../backend/recorded/journeys.ts';
import { scriptOf } from '../backend/recorded/script.ts';
import { selected, type Selection } from '../backend/recorded/select.ts';
import { stepsOf } from '../backend/recorded/steps.ts';
import { parsed } from '../backend/services/journeys/fields.ts';
import { InputError } from '../engine/input/input-error.ts';
import { Outlet } from '../engine/output/outlet.ts';
import { packageVersion } from '../engine/project/build-identity.ts';
import type { ArgumentsOf } from './commands.ts';

const examples = ['try: npx stormglass record -- npm test', 'or:  npx stormglass record --from browser.har'];

/** @throws InputError BAD_OPTION, BAD_RECORDING, FILES_EXIST, OUT_NOT_WRITABLE */
export async function record(
  { from, origin, out = posix.join(scenarioFolder(), 'journeys.har'), color }: ArgumentsOf<'record'>,
  command: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<number> {
  if ((from === undefined) === (command.length === 0))
    throw new InputError('BAD_OPTION', 'record takes either a command after --, or --from.', examples);
  if (origin !== undefined && !/^https?:\/\/[\w.-]+(:\d+)?\/?$/.test(origin))
    throw new InputError('BAD_OPTION', `--origin takes an address without a path; got "${origin}".`, [
      'try: --origin http://localhost:3000',
    ]);
  if (existsSync(out) && resolve(out) !== resolve(from ?? '') && !isOurs(out))
    throw new InputError('FILES_EXIST', `${out} is there already, and record did not write it.`, [
      'try: --out another.har',
    ]);
  const outlet = new Outlet(color, false);
  const all = from === undefined ? await served(command, env, outlet) : read(from).exchanges;
  const selection = selected(all, origin && new URL(origin).origin);
  if (selection.kept.length === 0) throw nothingIn(from, selection);
  const clean = cleaned(selection.kept);
  const text = harText(clean.exchanges, packageVersion());
  if (Buffer.byteLength(text) > MEGABYTES_MAX * 1e6)
    throw new InputError('BAD_RECORDING', `the recording has more than ${MEGABYTES_MAX} MB.`, [
      'record fewer requests',
    ]);
  try {
    mkdirSync(dirname(out), { recursive: true });
    writeFileSync(out, text);
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code;
    throw new InputError('OUT_NOT_WRITABLE', `${out} could not be written (${why}).`, [
      'try: --out another.har',
    ]);
  }
  outlet.say(summaryOf(out, selection, clean));
  return exitCodes.held;
}

function scenarioFolder(): string {
  return existsSync('stormglass') ? 'stormglass' : '.';
}

function read(file: string): Recording {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new InputError('BAD_RECORDING', `there is no file ${file}.`, ['check the path after --from']);
  try {
    return readHar(resolve(file));
  } catch (error) {
    throw error instanceof CannotRun
      ? new InputError(error.code, error.message, [`try: ${error.next}`])
      : error;
  }
}

function isOurs(file: string): boolean {
  try {
    return read(file).isClean;
  } catch {
    return false;
  }
}

/** Runs the command to its end. The raw entries stay in a folder that only the user can read. */
async function served(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  outlet: Outlet,
): Promise<readonly Exchange[]> {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-record-'));
  try {
    const hook = join(folder, 'hook.cjs');
    writeFileSync(hook, hookText);
    outlet.say(['Recording. If the command is a server, use it now, and then press Ctrl-C.', '']);
    const code = await run(command, {
      ...env,
      NODE_OPTIONS: `--require ${JSON.stringify(hook)} ${env['NODE_OPTIONS'] ?? ''}`,
    });
    outlet.say(code === 0 || code === null ? [''] : ['', `The command ended with exit code ${code}.`]);
    const files = readdirSync(folder).filter((name) => name.endsWith('.jsonl'));
    const entries = files.flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n').map(parsed));
    const exchanges = exchangesOf(entries);
    const sources = [...new Set(exchanges.map(({ source }) => source))];
    return exchanges.map((one) => ({ ...one, source: String(sources.indexOf(one.source) + 1) }));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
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
    throw new InputError(
      'BAD_OPTION',
      `the command ${program} cannot be run (${why}).`,
      examples.slice(0, 1),
    );
  } finally {
    for (const signal of signals) process.off(signal, forward);
  }
}

function nothingIn(from: string | undefined, { leftOut }: Selection): InputError {
  if (leftOut.size > 0)
    return new InputError('BAD_RECORDING', `all requests were left out: ${leftOutWords(leftOut)}.`, [
      'record again, while you use the application',
    ]);
  return from === undefined
    ? new InputError('BAD_RECORDING', 'no Node process of the command served a request of HTTP/1.', [
        'start the server in that command. A server in a container is not seen',
      ])
    : new InputError('BAD_RECORDING', `${from} has no request of HTTP.`, [
        'record again, while you use the application',
      ]);
}

function leftOutWords(leftOut: Selection['leftOut']): string {
  return [...leftOut].map(([reason, count]) => `${exact(count)} ${reason}`).join(', ');
}

function summaryOf(out: string, { kept, leftOut }: Selection, clean: Cleaned): string[] {
  const { exchanges, given, passwords, refused, variables } = clean;
  const steps = stepsOf(exchanges);
  const operations = counted(new Set(steps.map(({ name }) => name)).size, 'operation');
  const journeys = counted(journeysOf(scriptOf(steps)).length, 'journey');
  const names = [...variables.keys()];
  const path = slashed(relative(scenarioFolder(), out));
  const supplied =
    names.length === 0 ? '' : `, { variables: { ${names.map((name) => `${name}: '…'`).join(', ')} } }`;
  const lines: readonly (readonly [head: string, text: string | false])[] = [
    [
      'Wrote:',
      `${out}, with ${counted(kept.length, 'request')} to ${kept[0]!.origin}: ${operations} in ${journeys}`,
    ],
    ['Left out:', leftOut.size > 0 && leftOutWords(leftOut)],
    ['Made up:', given.length > 0 && `the values that responses gave for ${given.join(', ')}`],
    ['Made up:', passwords.length > 0 && `the passwords that the recording sets in ${passwords.join(', ')}`],
    [
      'Made up:',
      refused.length > 0 && `the values of ${refused.join(', ')} with which no request has succeeded`,
    ],
    [
      'Variables:',
      names.length > 0 &&
        `${names.join(', ')}. Each stands for a credential from outside the recording. Give it the value that works after the set-up.`,
    ],
    ['Read it:', 'its bodies may hold other secrets, and personal data.'],
    [
      'Then:',
      `in the scenario, import recorded, and write workload: recorded('${path.startsWith('../') ? '' : './'}${path}'${supplied})`,
    ],
  ];
  return lines.flatMap(([head, text]) =>
    text === false ? [] : hanging(head.padEnd(12), visibleInLine(text)),
  );
}
