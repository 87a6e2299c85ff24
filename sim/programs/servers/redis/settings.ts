/**
 * The settings, as on Redis' command line: `--appendonly yes`. Only settings that have an effect here can be
 * changed.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { syncFolder } from '../sync-folder.ts';
import { defaultLimits } from './data/compact.ts';
import { RedisError } from './errors.ts';
import { matcher } from './glob.ts';
import { inOrder } from './notifications.ts';
import { refusedSetting } from './unsupported.ts';

export const PORT = 6379;

const yesOrNo = /^(yes|no)$/;
const count = /^\d+$/;

const size = /^\d+([kmg]b?)?$/i;

/** Names, defaults, and valid values. */
const known: { readonly [name: string]: readonly [first: string, valid: RegExp] } = {
  port: [String(PORT), count],
  bind: ['0.0.0.0', /./],
  dir: ['/data', /./],
  save: ['', /^(\d+ [1-9]\d*( \d+ [1-9]\d*)*)?$/],
  databases: ['16', /^[1-9]\d*$/],
  requirepass: ['', /^/],
  appendonly: ['no', yesOrNo],
  appendfsync: ['everysec', /^(always|everysec|no)$/],
  appendfilename: ['appendonly.aof', /^[^/]+$/],
  ...Object.fromEntries(
    Object.entries(defaultLimits).map(([name, first]) => [name, [String(first), count] as const]),
  ),
  'notify-keyspace-events': ['', /^[KEg$lshzxetdmnA]*$/],
  replicaof: ['', /^(\S+ \d+)?$/],
  masterauth: ['', /^/],
  'replica-priority': ['100', count],
  'replica-read-only': ['yes', yesOrNo],
  'replica-serve-stale-data': ['yes', yesOrNo],
  'min-replicas-to-write': ['0', count],
  'min-replicas-max-lag': ['10', count],
  'repl-backlog-size': ['1048576', size],
  'repl-backlog-ttl': ['3600', count],
  'repl-diskless-sync-delay': ['5', count],
  'repl-timeout': ['60', /^[1-9]\d*$/],
};
/** The settings that can be set only before the server starts. */
const fixed = new Set(['port', 'bind', 'dir', 'databases', 'appendonly', 'appendfilename', 'replicaof']);
/** Fixed settings that clients ask for. */
const constants: { readonly [name: string]: string } = {
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  timeout: '0',
  maxclients: '10000',
  'cluster-enabled': 'no',
  'proto-max-bulk-len': '536870912',
};

/** Those of these two kinds that a real Redis changes while it runs. */
const changeableInRedis = /^(appendonly|port|bind|max.*|timeout|proto-.*)$/;

/** Limits have had another name, and so have replicas. */
function nameOf(given: string): string {
  const name = given.toLowerCase().replace('-ziplist-', '-listpack-');
  return name === 'slaveof' ? 'replicaof' : name.replace(/\bslave(s?)-/, 'replica$1-');
}

/** Sizes are stored in bytes. */
const units: { readonly [letter: string]: readonly [short: number, long: number] } = {
  k: [1e3, 2 ** 10],
  m: [1e6, 2 ** 20],
  g: [1e9, 2 ** 30],
};

function bytesOf(text: string): number {
  const unit = units[text.replace(/^\d+/, '').charAt(0).toLowerCase()];
  return Number.parseInt(text, 10) * (unit?.[/b$/i.test(text) ? 1 : 0] ?? 1);
}

const oldNameOf = (name: string): string => name.replace('-listpack-', '-ziplist-');

/** Written by CONFIG REWRITE. The next start reads it. */
const FILE = 'redis.conf';

export class Settings {
  readonly #values = new Map<string, string>();
  limits = defaultLimits;

  /**
   * @param words names with two dashes, each followed by its value
   * @throws Error that names an unknown setting
   */
  constructor(words: readonly string[]) {
    for (const [name, [first]] of Object.entries(known)) this.#values.set(name, first);
    for (let i = 0; i < words.length; i += 2) {
      const name = words[i]!.replace(/^--/, '');
      const problem = this.#problemOf(name, words[i + 1] ?? '');
      if (problem !== null) throw new Error(problem);
      this.#put(name, words[i + 1]!);
    }
  }

  #put(name: string, value: string): void {
    const isSize = known[name]![1] === size;
    const stored =
      name === 'notify-keyspace-events' ? inOrder(value) : isSize ? String(bytesOf(value)) : value;
    this.#values.set(name, stored);
    if (Object.hasOwn(defaultLimits, name)) this.limits = { ...this.limits, [name]: Number(value) };
  }

  get(name: string): string {
    return this.#values.get(name) ?? constants[name] ?? '';
  }

  number(name: string): number {
    return Number(this.get(name));
  }

  get #path(): string {
    return join(this.get('dir'), FILE);
  }

  /** Stores all settings that can change. */
  store(): void {
    const lines = [...this.#values]
      .filter(([name]) => !fixed.has(name) || name === 'replicaof')
      .map(([name, value]) => `${name} ${JSON.stringify(value)}\n`);
    fs.mkdirSync(this.get('dir'), { recursive: true });
    fs.writeFileSync(`${this.#path}.new`, lines.join(''), { flush: true });
    fs.renameSync(`${this.#path}.new`, this.#path);
    syncFolder(this.get('dir'));
  }

  /** Reads what was stored. */
  restore(): void {
    if (!fs.existsSync(this.#path)) return;
    for (const line of fs.readFileSync(this.#path, 'utf8').split('\n').slice(0, -1)) {
      const end = line.indexOf(' ');
      this.#put(line.slice(0, end), JSON.parse(line.slice(end)) as string);
    }
  }

  /** REPLICAOF. An empty text: this server is a master. */
  follow(master: string): void {
    this.#put('replicaof', master);
  }

  /** Changes settings at run time. @throws RedisError, and changes nothing then */
  set(pairs: readonly string[]): void {
    for (let i = 0; i < pairs.length; i += 2) {
      const name = nameOf(pairs[i]!);
      if (!Object.hasOwn(known, name) && !Object.hasOwn(constants, name))
        throw refusedSetting(`ERR Unknown option or number of arguments for CONFIG SET - '${pairs[i]}'`);
      const isRepeated = pairs.slice(0, i).some((other, j) => j % 2 === 0 && nameOf(other) === name);
      const problem = isRepeated ? 'duplicate parameter' : this.#problemOfChange(name, pairs[i + 1]!);
      if (problem === null) continue;
      const answer = `ERR CONFIG SET failed (possibly related to argument '${pairs[i]}') - ${problem}`;
      throw !isRepeated && changeableInRedis.test(name) ? refusedSetting(answer) : new RedisError(answer);
    }
    for (let i = 0; i < pairs.length; i += 2) {
      const name = nameOf(pairs[i]!);
      if (Object.hasOwn(known, name)) this.#put(name, pairs[i + 1]!);
    }
  }

  matching(patterns: readonly string[]): readonly string[] {
    const matches = patterns.map((pattern) => matcher(pattern.toLowerCase()));
    const limits = Object.entries(this.limits).map(
      ([name, value]) => [oldNameOf(name), String(value)] as const,
    );
    const all = new Map([...this.#values, ...limits, ...Object.entries(constants)]);
    return [...all].filter(([name]) => matches.some((match) => match(name))).flat();
  }

  #problemOfChange(name: string, value: string): string | null {
    if (fixed.has(name)) return "can't set immutable config";
    return constants[name] === value ? null : this.#problemOf(name, value);
  }

  #problemOf(name: string, value: string): string | null {
    const setting = Object.hasOwn(known, name) ? known[name] : undefined;
    if (setting === undefined)
      return `this server has no setting "${name}". It has ${Object.keys(known).join(', ')}.`;
    return setting[1].test(value) ? null : `"${value}" is no value for "${name}".`;
  }
}
