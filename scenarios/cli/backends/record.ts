/** `stormglass record`: writes a clean HAR file, from a command's requests or from a file of another tool. */
import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, posix, relative, resolve } from 'node:path';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { cleaned } from '../../backends/recorded/clean.ts';
import { checkLevels, harText, MEGABYTES_MAX, readHar, type Recording } from '../../backends/recorded/har.ts';
import { selected, type Selection } from '../../backends/recorded/select.ts';
import { withSignatures, type Secrets } from '../../backends/recorded/signatures.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { Outlet } from '../../engine/output/outlet.ts';
import { packageVersion } from '../../engine/project/build-identity.ts';
import { variablesHere } from '../../programs/services/given-secrets.ts';
import type { ArgumentsOf } from '../commands.ts';
import { served } from './record-command.ts';
import { leftOutWords, summaryOf } from './record-summary.ts';

const examples = ['try: npx stormglass record -- npm test', 'or:  npx stormglass record --from browser.har'];

/** @throws InputError BAD_OPTION, BAD_RECORDING, FILES_EXIST, OUT_NOT_WRITABLE */
export async function record(
  {
    from,
    origin,
    secret = [],
    out = posix.join(scenarioFolder(), 'journeys.har'),
    color,
  }: ArgumentsOf<'record'>,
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
  const named = namedSecrets(secret);
  const outlet = new Outlet(color, false);
  const { exchanges, variables, unreadable } =
    from === undefined
      ? { ...(await served(command, env, outlet)), unreadable: 0 }
      : { ...read(from), variables: Object.entries(env as Record<string, string>) };
  const selection = selected(exchanges, origin && new URL(origin).origin);
  if (selection.kept.length === 0) throw nothingIn(from, selection);
  asInput(() => checkLevels(from ?? 'the recording', selection.kept));
  const signed = withSignatures(selection.kept, { variables: [...variables, ...variablesHere()], named });
  const clean = cleaned(signed.exchanges, signed.secrets);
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
  const path = slashed(relative(scenarioFolder(), out));
  outlet.say(summaryOf({ out, path, selection, unreadable, signed, named, clean }));
  return exitCodes.held;
}

/** @param given each is `NAME` or `HEADER=NAME` */
function namedSecrets(given: readonly string[]): Secrets['named'] {
  return new Map(
    given.map((one) => {
      const [, header = '', name] = /^(?:([\w-]+)=)?([A-Z_][A-Z\d_]*)$/.exec(one) ?? [];
      // The message does not repeat it, because it may be the secret itself.
      if (name === undefined)
        throw new InputError('BAD_OPTION', '--secret takes the name of a variable, and not its value.', [
          'try: --secret STRIPE_WEBHOOK_SECRET',
          'or:  --secret stripe-signature=STRIPE_WEBHOOK_SECRET',
        ]);
      return [header.toLowerCase(), name];
    }),
  );
}

function scenarioFolder(): string {
  return existsSync('stormglass') ? 'stormglass' : '.';
}

function read(file: string): Recording {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new InputError('BAD_RECORDING', `there is no file ${file}.`, ['check the path after --from']);
  return asInput(() => readHar(resolve(file)));
}

function asInput<T>(work: () => T): T {
  try {
    return work();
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

function nothingIn(from: string | undefined, { leftOut }: Selection): InputError {
  if (leftOut.size > 0)
    return new InputError('BAD_RECORDING', `all requests were left out: ${leftOutWords(leftOut)}.`, [
      'record again, while you use the application',
    ]);
  return from === undefined
    ? new InputError('BAD_RECORDING', 'no Node process of the command served a request of HTTP/1.', [
        'start the server in that command. A server in a container is not seen',
        'if a script calls node by its path, it must add to NODE_OPTIONS, and not replace it',
      ])
    : new InputError('BAD_RECORDING', `${from} has no request of HTTP.`, [
        'record again, while you use the application',
      ]);
}
