/** `stateMachine()` checks a user's machine, and computes the fingerprint that logs of format 5 ask for. */
import { createHash } from 'node:crypto';
import jsTokens from 'js-tokens';
import { CoreError, limits } from '../errors.ts';
import { fitsName } from '../machine/plain-data.ts';
import type { Commands, Queries, StateMachine, StateMachineSpec } from '../machine/user/definition.ts';
import { versionsOf } from '../machine/user/versions.ts';
import { shown } from '../text/bad-option.ts';
import { byCodeUnit } from '../text/by-code-unit.ts';
import { isRecord } from '../text/plain-data.ts';

const fields = [
  'name',
  'commands',
  'queries',
  'invariants',
  'prefixes',
  'version',
  'previous',
  'fingerprint',
];
/** A replica names all its versions in the first message on a connection, which is small. */
const versionsMax = 16;
/** Each plain write of a client is compared with all of them. */
const prefixesMax = 100;
const shortName = /^[A-Za-z0-9][\w-]{0,63}$/;

/**
 * Defines a state machine, which a group replicates. The same object runs in a simulation, in `startReplica`
 * and in `stormglass serve --machine`, and `GroupClient.machine` takes its types from it.
 *
 * ```ts
 * export default stateMachine({
 *   name: 'counter',
 *   commands: { add: (store, amount: number) => store.put('sum', (store.get('sum') ?? 0) + amount) },
 *   queries: { sum: (store): number => store.get('sum') ?? 0 },
 * });
 * ```
 * @throws CoreError `BAD_CONFIGURATION`
 */
export function stateMachine<C extends Commands, Q extends Queries = Record<never, never>>(
  spec: StateMachineSpec<C, Q>,
): StateMachine<C, Q> {
  if (!isRecord(spec)) throw wrong(`it takes an object; got ${shown(spec)}`, 'Give { name, commands }.');
  const unknown = Object.keys(spec).find((field) => !fields.includes(field));
  if (unknown !== undefined) throw wrong(`there is no option ${unknown}`, `Use ${fields.join(', ')}.`);
  const { name, commands, queries = {} as Q, invariants = {}, prefixes = [], version = 1, previous } = spec;
  checkName('name', name);
  checkFunctions('commands', commands);
  checkFunctions('queries', queries);
  checkFunctions('invariants', invariants);
  const twice = Object.keys(queries).find((one) => Object.hasOwn(commands, one));
  if (twice !== undefined) throw wrong(`${twice} is both a command and a query`, 'Rename one of them.');
  checkPrefixes(prefixes);
  if (!Number.isSafeInteger(version) || version < 1)
    throw wrong(`version must be a whole number from 1; got ${shown(version)}`, 'Write version: 2.');
  if (previous !== undefined) checkPrevious(previous, name, version);
  const { fingerprint = fingerprintOf(version, commands, queries) } = spec;
  checkName('fingerprint', fingerprint);
  return { name, version, fingerprint, commands, queries, invariants, prefixes, previous };
}

/** Another copy of this package may have made the machine, so its class would say nothing. */
function isStateMachine(value: unknown): value is StateMachine {
  return isRecord(value) && fields.every((field) => field in value);
}

/** @throws CoreError `BAD_CONFIGURATION` */
export function requireStateMachine(what: string, value: unknown): asserts value is StateMachine {
  if (isStateMachine(value)) return;
  const got = isRecord(value) ? `{ ${Object.keys(value).join(', ')} }` : shown(value);
  const next = 'Give what stateMachine({ name, commands }) returns.';
  throw new CoreError('BAD_CONFIGURATION', `${what} is no state machine; got ${got}.`, next);
}

function wrong(what: string, next: string): CoreError {
  return new CoreError('BAD_CONFIGURATION', `stateMachine(): ${what}.`, next);
}

function checkName(field: string, value: unknown): void {
  if (typeof value === 'string' && shortName.test(value)) return;
  throw wrong(`${field} takes up to 64 letters, digits, - and _; got ${shown(value)}`, `Change ${field}.`);
}

function checkFunctions(field: string, functions: unknown): void {
  if (!isRecord(functions))
    throw wrong(
      `${field} must be an object; got ${shown(functions)}`,
      `Write ${field}: { name(store) { … } }.`,
    );
  for (const [name, one] of Object.entries(functions)) {
    if (typeof one !== 'function')
      throw wrong(`${field}.${name} must be a function; got ${shown(one)}`, 'Move it out of the machine.');
    if (Symbol.toStringTag in one)
      throw wrong(
        `${field}.${name} is async or a generator, but all functions of a machine must be synchronous`,
        'The store answers at once. Wait for anything else in the caller, and pass the result as an argument.',
      );
  }
}

function checkPrefixes(prefixes: unknown): void {
  const fits = (one: unknown): boolean => typeof one === 'string' && fitsName(one, limits.keyBytes);
  if (Array.isArray(prefixes) && prefixes.length <= prefixesMax && prefixes.every(fits)) return;
  throw wrong(
    `prefixes takes a list of up to ${prefixesMax} strings of up to ${limits.keyBytes} bytes; got ${shown(prefixes)}`,
    "Write prefixes: ['account/'].",
  );
}

function checkPrevious(previous: unknown, name: string, version: number): void {
  requireStateMachine('stateMachine(): previous', previous);
  if (previous.name !== name)
    throw wrong(`previous is called "${previous.name}", and this machine "${name}"`, 'Keep the name.');
  if (previous.version >= version)
    throw wrong(
      `previous has version ${previous.version}, and this machine version ${version}`,
      `Write version: ${previous.version + 1}.`,
    );
  if (versionsOf(previous).length >= versionsMax)
    throw wrong(`a machine may have ${versionsMax} versions at once`, 'Remove previous from the oldest one.');
}

/** A new version may differ only in a helper, and must still have its own. */
function fingerprintOf(version: number, commands: Commands, queries: Queries): string {
  const code = [commands, queries].map((functions) =>
    Object.entries(functions)
      .sort(([a], [b]) => byCodeUnit(a, b))
      .map(([name, one]) => [name, tokensOf(String(one))]),
  );
  return createHash('sha256')
    .update(JSON.stringify([version, code]))
    .digest('hex')
    .slice(0, 12);
}

/** The code without what a formatter changes. Node has already replaced the types by spaces. */
function tokensOf(code: string): readonly string[] {
  const tokens = [...jsTokens(code)]
    .filter(({ type, value }) => !/Comment|WhiteSpace|LineTerminator/.test(type) && value !== ';')
    .map(({ type, value }) => (type === 'StringLiteral' ? `"${value.slice(1, -1)}"` : value));
  return tokens.filter((token, i) => token !== ',' || !/^[)\]}]$/.test(tokens[i + 1] ?? ''));
}
