/**
 * Decides whether a program has tried in vain to reach its database. Silence proves nothing: it may connect
 * only when a request needs that, or have no use for the database.
 */
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Detection } from '../../../sim/programs/servers/index.ts';

/** The built-in servers of one kind. */
export interface Database extends Pick<
  Detection,
  'title' | 'port' | 'package' | 'scheme' | 'holds' | 'loginError'
> {
  readonly names: readonly string[];
  readonly hosts: readonly number[];
}

/** What the replicas of one service have done in a run without faults. */
export class Conduct {
  readonly reached = new Set<Database>();
  /** These have carried out one of its requests, other than those that a driver sends for itself. */
  readonly used = new Set<Database>();
  /** The error of each that has refused its login. */
  readonly refusedLogins = new Map<Database, string>();
  /** A connection to these has ended. Unless they are reached, it ended at once. */
  readonly dropped = new Set<Database>();
  /** The packages that it has loaded, and those in the stack traces that it has printed. */
  readonly packages = new Set<string>();
  readonly failedPackages = new Set<string>();
  /** `localhost:5432` */
  readonly closedPorts = new Set<string>();
  readonly unknownHosts = new Set<string>();
  /** The values of its variables. */
  settings: readonly string[] = [];
  hasTaken = false;
  /** A request got a 5xx or a slow refusal, or the program died of it. */
  hasFailed = false;
  /** A request failed after seconds, as when a driver waits for a connection. */
  hasWaited = false;
  /** It printed that Prisma cannot start. Without a valid address, that client opens no socket. */
  hasPrismaFailed = false;
  /** The last error that it printed before its first request, and the last of all. */
  errorAtStart: string | undefined;
  lastError: string | undefined;
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A campaign catches it, and ends with exit code 4. */
export class NeverReached extends CannotRun {
  /** @param why from `whyUnreached` */
  constructor(why: string) {
    super('BAD_START', why, 'Correct that program, or its entry in services().');
  }
}

/** Drivers give up after half a minute, and the program may then try another address. */
export const PATIENCE_US = 65_000_000;
const NAMED_MAX = 3;

/** Whether further calls may still show that a program misses a database. */
export function isInDoubt(all: readonly Conduct[], databases: readonly Database[]): boolean {
  const wants = (one: Conduct, database: Database): boolean =>
    hasClient(one.packages, database) || wrongAddresses(one, database).length > 0;
  return databases.some(
    (database) =>
      isUnused(database, all) ||
      all.some((one) => isLockedOut(one, database) || (!one.reached.has(database) && wants(one, database))),
  );
}

/** Sentences about the first program that has missed a database, without the last full stop. */
export function whyUnreached(all: readonly Conduct[], databases: readonly Database[]): string | undefined {
  // A cache may fail only because the program has stopped at its main database.
  const ranked = databases.toSorted((a, b) => Number(a.holds === 'keys') - Number(b.holds === 'keys'));
  for (const database of ranked) {
    const program = all.find((one) => hasMissed(one, database, isUnused(database, all)));
    if (program !== undefined) return inWords(program, database);
  }
  return undefined;
}

function isUnused(database: Database, all: readonly Conduct[]): boolean {
  return !all.some(({ reached }) => reached.has(database));
}

function isLockedOut({ refusedLogins, used }: Conduct, database: Database): boolean {
  return refusedLogins.has(database) && !used.has(database);
}

/** @param isUnused false: the program may reach it through another one, such as a pool */
function hasMissed(program: Conduct, database: Database, isUnused: boolean): boolean {
  const { reached, hasFailed } = program;
  if (reached.has(database)) return hasFailed && isLockedOut(program, database);
  const hasTried =
    wrongAddresses(program, database).length > 0 || (isUnused && hasClientFailed(program, database));
  // Beside its main database, a program may well do without another one.
  if ([...reached].some(({ holds }) => holds !== 'keys')) return hasTried && hasFailed;
  return (
    hasTried ||
    (isUnused && hasFailed && hasClient(program.packages, database) && lacksConnection(program, database))
  );
}

function hasClientFailed(program: Conduct, database: Database): boolean {
  if (program.hasPrismaFailed && database.holds === 'tables') return true;
  if (program.hasFailed && program.dropped.has(database)) return true;
  // A warning may have a stack trace, too.
  return program.errorAtStart !== undefined && hasClient(program.failedPackages, database);
}

/** Whether its requests seem to fail for want of a connection, and not before they would need one. */
function lacksConnection(program: Conduct, { names }: Database): boolean {
  const { hasWaited, settings, errorAtStart, lastError } = program;
  if (hasWaited) return true;
  const hosts = settings.map((value) => (URL.canParse(value) ? new URL(value).hostname : value));
  if (hosts.some((host) => names.includes(host))) return false;
  const inVain = [...program.closedPorts, ...program.unknownHosts];
  if (inVain.length === 0) return errorAtStart !== undefined;
  // An error has the IP address of localhost.
  return inVain.some((address) => lastError?.includes(address.replace('localhost', '')) ?? true);
}

function hasClient(packages: ReadonlySet<string>, database: Database): boolean {
  return [...packages].some((name) => database.package.test(name));
}

/** The addresses that it tried in vain, and that can only have meant this database. */
function wrongAddresses(program: Conduct, { names, port, scheme }: Database): readonly string[] {
  const given = program.settings.filter((value) => scheme.test(value.split('://')[0]!)).flatMap(addressesIn);
  const isMeant = (address: string): boolean =>
    address === `localhost:${port}` ||
    names.includes(address.split(':')[0]!) ||
    // The SRV record of a host has the name `_SERVICE._tcp.HOST`.
    given.includes(address.replace(/^_\w+\._tcp\./, ''));
  return [...program.closedPorts, ...program.unknownHosts].filter(isMeant);
}

/** Each host of a URL, with its port and without. A URL may have several. */
function addressesIn(url: string): readonly string[] {
  const hosts = /:\/\/(?:[^/]*@)?([^/?]*)/.exec(url)?.[1] ?? url;
  return hosts
    .replaceAll('127.0.0.1', 'localhost')
    .split(',')
    .flatMap((one) => [one, one.split(':')[0]!]);
}

function inWords(program: Conduct, database: Database): string {
  const { name, errorAtStart, lastError } = program;
  const { tries, advice } = triesOf(program, database);
  return [
    `${name} never reached its database ${database.names[0]} (${database.title})`,
    ...tries,
    ...(errorAtStart === lastError || errorAtStart === undefined
      ? []
      : [`At its start it printed "${errorAtStart}"`]),
    ...(lastError === undefined ? [] : [`Its last error was "${lastError}"`]),
    `In the env of ${name}, ${advice}`,
  ].join('. ');
}

function triesOf(
  program: Conduct,
  database: Database,
): { readonly tries: string[]; readonly advice: string } {
  const { closedPorts, unknownHosts, refusedLogins, dropped } = program;
  const refusal = refusedLogins.get(database);
  if (refusal !== undefined)
    return { tries: [`The server answered "${refusal}"`], advice: 'correct the user and the password' };
  const wrong = wrongAddresses(program, database);
  if (wrong.length === 0 && dropped.has(database))
    return {
      tries: ['Each connection ended before its first request'],
      advice: 'correct the login or the settings for TLS',
    };
  const tries = (wrong.length > 0 ? wrong : [...closedPorts, ...unknownHosts])
    .slice(0, NAMED_MAX)
    .map((address) =>
      closedPorts.has(address)
        ? `It connected to ${address}, where nothing listens`
        : `It looked for "${address}", which is not a host here`,
    );
  const advice = `point it at ${database.names[0]}:${database.port}`;
  return { tries: tries.length > 0 ? tries : ['It tried no other address'], advice };
}
