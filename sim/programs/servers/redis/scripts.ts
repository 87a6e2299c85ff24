/** Lua scripts: stored by the hash of their text, run atomically, with commands as functions. */
import { createHash } from 'node:crypto';
import { Client } from './client.ts';
import type { Words } from './command.ts';
import { fits } from './command.ts';
import { RedisError } from './errors.ts';
import { compile } from './lua/compiler.ts';
import { globalsOf } from './lua/globals.ts';
import { asText, operations, running } from './lua/operations.ts';
import { problem, replyOf, tableOf, valueOf } from './lua/replies.ts';
import { SyntaxProblem } from './lua/tokens.ts';
import type { Value } from './lua/values.ts';
import { EndlessScript, first, LuaError, Many, none, Table } from './lua/values.ts';
import { general } from './numbers.ts';
import { refusalOf, refusalOfScript } from './refusals.ts';
import type { Protocol, Reply } from './reply.ts';
import { readFlags } from './script-flags.ts';
import type { Server } from './server.ts';
import { noteUnknown } from './unsupported.ts';
import { VERSION } from './version.ts';
import { isWrite } from './writes.ts';

type Body = (keys: Table, args: Table) => Value;

interface Script {
  readonly run: Body;
  /** Null without a first line that declares flags. */
  readonly flags: ReadonlySet<string> | null;
}

/** The arguments of a running script, and what it may do. */
interface Run {
  readonly keys: Table;
  readonly args: Table;
  readonly isReadonly: boolean;
}

const helpers = Object.keys(operations).join(', ');

export class Scripts {
  readonly #server: Server;
  readonly #client: Client;
  readonly #scripts = new Map<string, Script>();
  /** By text: its hash. */
  readonly #hashes = new Map<string, string>();
  readonly #globals: { readonly [name: string]: Value };
  #running: Run | null = null;

  constructor(server: Server) {
    this.#server = server;
    this.#client = new Client(server, 0, '', '', true);
    this.#globals = globalsOf(this.#library(), (text) => this.#loaded(text));
  }

  /** The functions of `redis`. */
  #library(): { readonly [name: string]: Value } {
    return {
      call: (...args: Value[]) => this.#call(args, true),
      pcall: (...args: Value[]) => this.#call(args, false),
      sha1hex: (...args: Value[]) =>
        args.length === 1 ? hashOf(asText(args[0])) : misuse('wrong number of arguments'),
      error_reply: (...args: Value[]) => ofText(args, (text) => tableOf({ err: codeOf(text) })),
      status_reply: (...args: Value[]) => ofText(args, (text) => tableOf({ ok: text })),
      log: (...args: Value[]) => {
        if (args.length < 2) return misuse('redis.log() requires two arguments or more.');
        if (typeof args[0] !== 'number') return misuse('First argument must be a number (log level).');
        return args[0] >= 0 && args[0] <= 3 ? none : misuse('Invalid debug level.');
      },
      replicate_commands: () => true,
      set_repl: (...args: Value[]) => {
        if (args.length !== 1) return misuse('redis.set_repl() requires two arguments.');
        if (((args[0] as number) & ~3) === 0) return none;
        return misuse('Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.');
      },
      breakpoint: () => false,
      debug: () => none,
      setresp: (...args: Value[]) => {
        if (args.length !== 1) return misuse('redis.setresp() requires one argument.');
        if (args[0] !== 2 && args[0] !== 3) return misuse('RESP version must be 2 or 3.');
        this.#client.protocol = args[0];
        return none;
      },
      // There are no users with fewer rights.
      acl_check_cmd: (...args: Value[]) => {
        if (args.length === 0) return misuse('Please specify at least one argument for this redis lib call');
        return this.#server.find(args.map(asText)) === undefined
          ? misuse('Invalid command passed to redis.acl_check_cmd()')
          : true;
      },
      REDIS_VERSION: VERSION,
      REDIS_VERSION_NUM: VERSION.split('.').reduce((sum, part) => 256 * sum + Number(part), 0),
      LOG_DEBUG: 0,
      LOG_VERBOSE: 1,
      LOG_NOTICE: 2,
      LOG_WARNING: 3,
      REPL_ALL: 3,
      REPL_AOF: 1,
      REPL_SLAVE: 2,
      REPL_REPLICA: 2,
      REPL_NONE: 0,
    };
  }

  get size(): number {
    return this.#scripts.size;
  }
  has(hash: string): boolean {
    return this.#scripts.has(hash);
  }
  forget(): void {
    this.#scripts.clear();
    this.#hashes.clear();
  }

  /** @returns its hash. @throws RedisError if it is not valid Lua */
  load(text: string): string {
    let hash = this.#hashes.get(text);
    if (hash === undefined) this.#hashes.set(text, (hash = hashOf(text)));
    if (!this.#scripts.has(hash)) this.#scripts.set(hash, this.#compile(text));
    return hash;
  }

  #compile(text: string): Script {
    const { flags, code } = readFlags(text);
    try {
      return { run: this.#bodyOf(code), flags };
    } catch (error) {
      if (!(error instanceof SyntaxProblem)) throw error;
      throw new RedisError(`ERR Error compiling script (new function): user_script:${error.message}`);
    }
  }

  /** @throws SyntaxProblem */
  #bodyOf(code: string): Body {
    const names = Object.keys(this.#globals);
    const source = `const { ${helpers} } = operations;
const { ${names.map((name) => `${name}: $${name}`).join(', ')} } = globals;
return function ($KEYS, $ARGV) {
const varargs = [];
${compile(code, new Set([...names, 'KEYS', 'ARGV']))}
};`;
    const make = new Function('operations', 'globals', source) as (...all: object[]) => Body;
    return make(operations, this.#globals);
  }

  /** Lua's `loadstring`. */
  #loaded(text: string): Value {
    if (text.startsWith('\x1b')) return undefined;
    try {
      const body = this.#bodyOf(text);
      return () => body(this.#running!.keys, this.#running!.args);
    } catch (error) {
      if (!(error instanceof SyntaxProblem)) throw error;
      return new Many([undefined, `[string "${text.split('\n')[0]}"]:${error.message}`]);
    }
  }

  /** @param isReadonly whether the command allows no changes */
  run(
    caller: Client,
    hash: string,
    keys: readonly string[],
    args: readonly string[],
    isReadonly: boolean,
  ): Reply {
    const { run, flags } = this.#scripts.get(hash)!;
    const refusal = refusalOfScript(this.#server, flags);
    if (refusal !== null) throw refusal;
    const writesNothing = flags?.has('no-writes') === true;
    if (isReadonly && flags !== null && !writesNothing)
      throw new RedisError('ERR Can not execute a script with write flag using *_ro command.');
    this.#client.db = caller.db;
    this.#client.protocol = 2;
    const own = { keys: Table.of(keys), args: Table.of(args), isReadonly: isReadonly || writesNothing };
    this.#running = own;
    running.steps = 0;
    try {
      return this.#server.together(() => replyOf(first(run(own.keys, own.args)), this.#protocol));
    } catch (error) {
      if (error instanceof RangeError) return failure(new LuaError('stack overflow'), hash);
      if (error instanceof LuaError) return failure(error, hash);
      if (error instanceof EndlessScript) return failure(new LuaError(error.message), hash);
      throw error;
    }
  }

  get #protocol(): Protocol {
    return this.#client.protocol;
  }

  #call(args: readonly Value[], throws: boolean): Value {
    const reply = this.#replyTo(args);
    if (throws && reply instanceof RedisError) throw new LuaError(problem(reply.message));
    return valueOf(reply, this.#protocol);
  }

  #replyTo(args: readonly Value[]): Reply {
    if (args.length === 0)
      return new RedisError('ERR Please specify at least one argument for this redis lib call');
    const words: string[] = [];
    for (const arg of args) {
      if (typeof arg === 'string') words.push(arg);
      else if (typeof arg === 'number') words.push(general(arg));
      else return new RedisError('ERR Lua redis lib command arguments must be strings or integers');
    }
    const command = this.#server.find(words);
    if (command === undefined) {
      const answer = 'ERR Unknown Redis command called from script';
      noteUnknown(words[0]!.toLowerCase(), answer);
      return new RedisError(answer);
    }
    if (!fits(command, words))
      return new RedisError('ERR Wrong number of args calling Redis command from script');
    if (command.noScript) return new RedisError('ERR This Redis command is not allowed from script');
    const name = words[0]!.toLowerCase();
    if (this.#running!.isReadonly && (isWrite(command, name) || publishes.has(name)))
      return new RedisError('ERR Write commands are not allowed from read-only scripts.');
    const refusal = refusalOf(this.#server, command, name);
    return refusal ?? this.#server.call(this.#client, words as unknown as Words) ?? null;
  }
}

/** Commands that change no keys, but that others hear of. */
const publishes = new Set(['publish', 'spublish']);

export function hashOf(text: string): string {
  return createHash('sha1').update(text, 'latin1').digest('hex');
}

/** A mistake in the use of `redis`. Its message has no line. */
function misuse(message: string): never {
  throw new LuaError(tableOf({ err: `ERR ${message}` }));
}

function ofText(args: readonly Value[], make: (text: string) => Table): Table {
  const [text] = args;
  if (args.length === 1 && typeof text === 'string') return make(text);
  return tableOf({ err: 'ERR wrong number or type of arguments' });
}

/** Errors without a code get the general one. */
function codeOf(message: string): string {
  const own = message.startsWith('-') ? message.slice(1) : message;
  return own.includes(' ') ? own : `ERR ${own}`;
}

function failure({ value }: LuaError, hash: string): RedisError {
  const message =
    value instanceof Table ? asText(value.get('err') ?? 'unknown error') : `ERR ${asText(value)}`;
  return new RedisError(`${message} script: ${hash}, on @user_script:${running.line}.`);
}
