/** All that the rest of Stormglass knows of a built-in server. README.md shows one. */
import type { ChangeFacts, Json, RequestFacts } from '../../../core/observe-requests.ts';
import type { Guest, Program } from '../index.ts';
import type { Change } from '../../store.ts';
import type { Broker } from '../wire/broker.ts';
import type { Protocol } from '../wire/protocol.ts';
import type { Detection } from './detection.ts';
import type { ServerFixes } from './fixes.ts';

export interface ServerDefinition<Request = unknown> {
  /** The name of its folder, and of the function that scenarios call. */
  readonly name: string;
  /** Missing: it speaks HTTP, or timelines show only its bytes. */
  readonly protocol?: Protocol<Request>;
  /** Programs may pass each other messages through it, which the checkers of Raft then read there. */
  readonly broker?: Broker;
  readonly faults: {
    /**
     * - `database`: the team runs it, so `production()` crashes, pauses, moves and cuts it off.
     * - `third-party`: others keep it running. Only its connections and responses get faults.
     */
    readonly role: 'database' | 'third-party';
    /**
     * The server knows the servers of these names by address, so no fault moves them while it is in the
     * system.
     */
    readonly knowsByAddress?: readonly string[];
    /** Its replicas tell who leads, so faults can aim at `leader` and `follower` without notes. */
    readonly hasLeader?: boolean;
  };
  /** States what a change in its store means. Default: a record, and the place is its table. */
  describeChange?(change: Change): ChangeFacts;
  /**
   * Lists where the conditions of a statement ask that a column is equal to a value, or is one of several.
   * @param text and `values` are those of its traced request
   */
  conditionsOf?(text: string, values: readonly string[]): readonly Condition[];
  /** Missing: no fix of a race is tried on it. */
  readonly fixes?: ServerFixes;
  /** Missing: `init app` never writes it into a scenario. */
  readonly detection?: Detection;
  /** Missing: a script for real servers can neither hold its requests nor read its data. */
  readonly script?: ScriptFacts;
  /** The server passes requests on. Timelines follow them through it, as through any program. */
  readonly isProxy?: boolean;
  /** For the report card of a lock that is kept there. @param argv the arguments of its program */
  lockFacts?(argv: readonly string[]): LockFacts;
  /** Loads what the server needs from the real machine, before its first run. */
  readonly prepare?: () => void;
  /** Makes `simulator().host`: the part of the server that runs in the simulator, outside its program. */
  makeHost?(guest: Guest): unknown;
  /** Checks a service of this kind against the other hosts of its system. Null: it fits. */
  problemOf?(service: string, programs: readonly Program[]): SystemProblem | null;
}

export interface LockFacts {
  /** No crash and no power cut loses a write that it has acknowledged, whatever a client has asked for. */
  readonly isDurable?: boolean;
  /** It has nothing that ends with a client's connection and could serve as a lock. */
  readonly hasNoConnectionLocks?: true;
  /** How long after its time it may still keep a record that has expired. */
  readonly expiresLateMs?: number;
  /** From `readyMs` on, it replaces the host `master` if that is away for `afterMs`. */
  readonly failover?: { readonly master: string; readonly readyMs: number; readonly afterMs: number };
}

export interface Condition {
  /** The table or the collection, without its schema or database. */
  readonly table: string;
  /** In a document, a dotted path. */
  readonly column: string;
  /** Of a pattern, its plain text. */
  readonly value: string;
}

/**
 * For `--emit script`. Two files in the server's folder become parts of such a script: `script-proxy.mjs`
 * reads the requests of a client, and `script-query.mjs` sends queries.
 */
export interface ScriptFacts {
  /** Its usual address on a developer's machine. @param place as in `Change`, if the script reads there */
  urlOf(place?: string): string;
  /** The text that `script-proxy.mjs` gives for this request. */
  statementOf(text: string, facts: RequestFacts): string;
  /** The texts that queries find in a row or a document, by field. Missing: it has keys. */
  fieldsOf?(record: Json): ReadonlyMap<string, string>;
  /**
   * A query that only reads.
   * @param name of a field or a key. Null: the query counts the records
   * @param statements that programs have sent
   */
  queryOf(place: string, name: string | null, statements: readonly string[]): Json;
}

/** Why services do not fit together. */
export interface SystemProblem {
  readonly what: string;
  /** A sentence that says what to do. */
  readonly next: string;
}
