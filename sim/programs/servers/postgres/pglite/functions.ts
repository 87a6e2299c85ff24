/**
 * Finds functions and variables in the binary of PGlite, which has no symbols. Most functions are known by
 * their own name, which they pass to `ereport`.
 */
import { Binary, Section } from '../wasm/binary.ts';
import { asBuffer, Reader, Writer } from '../wasm/bytes.ts';
import { withHooks } from '../wasm/hooks.ts';
import { Cursor, Op } from '../wasm/instructions.ts';
import { STACK_LIMIT } from '../wasm/stacks.ts';

/** The result of `getpid` in Emscripten. */
export const PROCESS = 42;

/** The offset of the `locale_t` in a `pg_locale_struct`. */
export const LIBC_LOCALE = 12;

const LOAD = [Op.load, 2, 0];
const LOAD_LONG = [0x29, 3, 0];
const LOAD_BYTE = [Op.loadByte, 0, 0];
const IS_BELOW = 0x49;
const MEMORY_SIZE = 0x3f;
const SHIFT_LEFT = 0x74;
/** All variables lie so high that their addresses take this many bytes in the code. */
const ADDRESS_BYTES = 4;

export type Hooked = keyof ReturnType<typeof hookedIn>;

export interface Patched {
  readonly binary: Binary;
  /** In the order of their hooks, with the indexes of their stubs and of their own code. */
  readonly hooked: ReadonlyMap<Hooked, { readonly stub: number; readonly original: number }>;
  /** The addresses of variables that are not exported. */
  readonly variables: { readonly [name: string]: number };
}

/** @param bytes are changed. @throws Error if this build lacks something */
export function patch(bytes: Uint8Array): Patched {
  const binary = Binary.of(bytes);
  const finder = new Finder(binary);
  removePidChecks(binary, finder);
  const found = Object.entries(hookedIn(finder)) as [Hooked, number][];
  const functions = found.map(([, func]) => func);
  const first = binary.functionTypes.length;
  const storeFifthParameter = [...LOAD, Op.localGet, 4, Op.store];
  const isDeep = new Writer().op(Op.globalGet, finder.exported('__stack_pointer'));
  isDeep.op(Op.const, 0).bytes([Op.load, 2, STACK_LIMIT, IS_BELOW]);
  return {
    hooked: new Map(found.map(([name, stub], i) => [name, { stub, original: first + i }])),
    variables: {
      my_wait_event_info: finder.loadedIn(finder.named('WaitEventSetWaitBlock', 5), storeFifthParameter),
      myTempNamespace: finder.loadedIn(finder.exported('isTempNamespace'), LOAD),
      XactTopFullTransactionId: finder.loadedIn(finder.exported('GetTopFullTransactionId'), LOAD_LONG),
      seqhashtab: finder.tableNamed('Sequence values'),
      on_shmem_exit_index: finder.loadedIn(finder.exported('on_shmem_exit'), LOAD),
      send_ready_for_query: finder.loadedIn(
        finder.exported('PostgresSendReadyForQueryIfNecessary'),
        LOAD_BYTE,
      ),
    },
    binary: withHooks(binary, functions, new Map([[finder.exported('check_stack_depth'), isDeep.written]])),
  };
}

function hookedIn(finder: Finder) {
  // It drops its locale, and calls `strcmp`.
  const compares = new Writer().bytes([Op.localGet, 2, Op.load, 2, LIBC_LOCALE, Op.drop, Op.localGet, 0]);
  compares.op(Op.localGet, 1).op(Op.call, finder.exported('strcmp'));
  const strcoll = finder.withCode('strcoll_libc', [compares.written], 3);
  return {
    InitProcess: finder.named('InitProcess', 0),
    InitPostgres: finder.named('InitPostgres', 6),
    ShutdownXLOG: finder.named('ShutdownXLOG', 2),
    pgstat_before_server_shutdown: finder.named('pgstat_write_statsfile', 2),
    WaitEventSetWait: finder.named('WaitEventSetWaitBlock', 5),
    get_role_oid: finder.exported('get_role_oid'),
    get_database_oid: finder.named('get_database_oid', 2),
    check_stack_depth: finder.exported('check_stack_depth'),
    pg_usleep: finder.exported('pg_usleep'),
    standard_ExecutorRun: finder.exported('standard_ExecutorRun'),
    heap_insert: finder.exported('heap_insert'),
    heap_update: finder.named('heap_update', 10),
    heap_delete: finder.exported('heap_delete'),
    heap_lock_tuple: finder.exported('heap_lock_tuple'),
    CommitTransaction: finder.named('CommitTransaction', 0),
    LockGXact: finder.named('LockGXact', 2),
    SyncRepWaitForLSN: finder.named('SyncRepWaitForLSN', 2),
    setlocale: finder.exported('setlocale'),
    newlocale: finder.exported('newlocale'),
    strcoll_libc: strcoll,
    // It is the function before that one in pg_locale_libc.c.
    strncoll_libc: finder.withParameters('strncoll_libc', strcoll - 1, 5),
    pg_ucol_open: finder.named('pg_ucol_open', 1),
    strncoll_icu_utf8: finder.named('strncoll_icu_utf8', 5),
    kill: finder.withCode(
      'kill',
      [[Op.localGet, 0, Op.const, PROCESS, Op.eq, Op.if, 0x40, Op.localGet, 1]],
      2,
    ),
    sbrk: finder.withCode('sbrk', [[MEMORY_SIZE, 0, Op.const, 16, SHIFT_LEFT]], 1),
  };
}

/**
 * These functions end a process whose id is not the result of `getpid`, which is a constant here. So their
 * comparisons get a constant result. It changes the bytes of the binary.
 */
function removePidChecks(binary: Binary, finder: Finder): void {
  const ownPid = new Writer().byte(Op.const).signed(finder.addressOf('MyProcPid')).bytes(LOAD);
  const signalHandler = finder.withCode('wrapper_handler', [ownPid.op(Op.const, PROCESS).written], 3);
  for (const func of [signalHandler, finder.named('proc_exit', 1), finder.named('ProcKill', 2)]) {
    const code = new Cursor(binary.bodyOf(func));
    let isPid = false;
    while (code.next() && !(isPid && (code.op === Op.eq || code.op === Op.ne)))
      isPid = code.op === Op.const && code.index === PROCESS;
    if (!isPid) missingInPglite('a check of the process id');
    code.bytes.set([Op.drop, Op.const, Number(code.op === Op.eq)], code.start - 2);
  }
}

class Finder {
  readonly #binary: Binary;
  readonly #memory: Buffer;
  readonly #code: Buffer;

  constructor(binary: Binary) {
    this.#binary = binary;
    this.#memory = binary.initialMemory();
    this.#code = asBuffer(binary.sections.get(Section.code)!);
  }

  exported(name: string): number {
    return this.#binary.exported.get(name) ?? missingInPglite(name);
  }

  addressOf(variable: string): number {
    return this.#binary.globals[this.exported(variable)]!.initial;
  }

  named(name: string, parameters: number): number {
    // The linker lets a text share the end of a longer one.
    const addresses = placesOf(this.#memory, Buffer.from(`${name}\0`));
    const uses = addresses.map((at) => new Writer().byte(Op.const).signed(at).byte(Op.call).written);
    return this.withCode(name, uses, parameters);
  }

  withParameters(name: string, func: number, parameters: number): number {
    return this.#binary.signatureOf(func).parameters.length === parameters ? func : missingInPglite(name);
  }

  /** The only function with this many parameters that has one of these pieces of code. */
  withCode(name: string, pieces: readonly ArrayLike<number>[], parameters: number): number {
    const binary = this.#binary;
    const functions = pieces
      .flatMap((piece) => placesOf(this.#code, Uint8Array.from(piece)))
      .map((place) => binary.bodies.findLastIndex((body) => body.byteOffset <= this.#code.byteOffset + place))
      .map((index) => binary.imported.length + index)
      .filter((func) => binary.signatureOf(func).parameters.length === parameters);
    return new Set(functions).size === 1 ? functions[0]! : missingInPglite(name);
  }

  /** The address of the variable that gets the result of `hash_create` with this name. */
  tableNamed(name: string): number {
    const text = new Writer().byte(Op.const).signed(this.#memory.indexOf(`${name}\0`)).written;
    const places = placesOf(this.#code, text);
    return places.length === 1 ? addressBefore(this.#code, places[0]!) : missingInPglite(name);
  }

  /** The address of the first variable that a function passes to this code. */
  loadedIn(func: number, code: readonly number[]): number {
    const body = asBuffer(this.#binary.bodyOf(func));
    return addressBefore(body, body.indexOf(Uint8Array.from(code)));
  }
}

/** The address of a variable that the code pushes just before this place. */
function addressBefore(code: Buffer, place: number): number {
  const start = place - ADDRESS_BYTES;
  return code[start - 1] === Op.const ? new Reader(code, start).number() : missingInPglite('a variable');
}

function placesOf(bytes: Buffer, piece: Uint8Array): number[] {
  const places: number[] = [];
  for (let at = bytes.indexOf(piece); at >= 0; at = bytes.indexOf(piece, at + 1)) places.push(at);
  return places;
}

export function missingInPglite(name: string): never {
  throw new Error(`This build of PGlite keeps ${name} elsewhere.`);
}
