/**
 * How the values of a history are wrapped. Tests with many keys (`jepsen.independent`) write `[key value]`, a
 * register that counts its changes (Jepsen's test of etcd) writes `[version value]`, and some tests do both.
 * Invocations show it, because they contain `nil` where the answer will be.
 */
import { isSteps } from '../linearizability/models/transaction-steps.ts';
import type { SaidEvent } from './history-event.ts';
import { given, returnsValue } from './operation-names.ts';

/** How values are wrapped. */
export interface ValueShape {
  /** `[key value]` */
  readonly keyed: boolean;
  /** `[version value]`, inside `[key value]` if there are both. */
  readonly versioned: boolean;
}

/** Values that are not wrapped. */
export const bare: ValueShape = { keyed: false, versioned: false };

/**
 * The shape of all values, if this invocation shows it.
 *
 * @param known what is already known about it
 */
export function shapeShownBy(said: SaidEvent, known: Partial<ValueShape>): ValueShape | undefined {
  const { versioned } = known;
  // JSON Lines may have keys in a field of their own, or none. So for them `true` only decides where nothing
  // else does.
  const keyed = said.isLiteral === true && known.keyed === true ? undefined : known.keyed;
  if (keyed !== undefined && versioned !== undefined) return { keyed, versioned };
  const { f, value, key } = said;
  if (value === undefined) return { keyed: keyed ?? false, versioned: false };
  const isKeyed = keyed ?? (key === undefined ? showsKeyed(f, value) : false);
  if (isKeyed === undefined) return undefined;
  const inner = isKeyed && key === undefined && isPair(value) ? value[1] : value;
  const isVersioned = versioned ?? showsVersioned(f, inner);
  return isVersioned === undefined ? undefined : { keyed: isKeyed, versioned: isVersioned };
}

function showsKeyed(f: string, value: unknown): boolean | undefined {
  if (!isPair(value)) return f === 'cas' && isKeyedCas(value);
  const [first, second] = value;
  // `[nil x]` is a version and a value. Two steps are a transaction.
  if (first === null || isSteps(value)) return false;
  const isSimpleKey = typeof first === 'string' || typeof first === 'number';
  // A key may be a vector, but then a cas looks the same as one between two vectors.
  if (f === 'cas') return isPair(second) && !isSimpleKey ? undefined : isPair(second);
  if (f === 'txn') return isSimpleKey ? Array.isArray(second) : isSteps(second);
  if (isSteps(second)) return true;
  if (given.has(f)) return undefined;
  return second === null || isUnread(second) ? true : undefined;
}

/** Whether the event begins a read of `[key nil]`. A read has no argument, so the pair can only be that. */
export function isReadOfKey({ type, f, op, key, value }: SaidEvent): boolean {
  if (type !== 'invoke' || op !== undefined || key !== undefined || !returnsValue.has(f)) return false;
  return isPair(value) && value[0] !== null && value[1] === null;
}

function showsVersioned(f: string, value: unknown): boolean | undefined {
  if (f === 'read') return isUnread(value);
  if (f === 'cas') return isPair(value) && value[0] === null && isPair(value[1]);
  return f === 'write' && isPair(value) && value[0] === null ? undefined : false;
}

/** `[nil nil]`: a read, before version and value are known. */
function isUnread(value: unknown): boolean {
  return isPair(value) && value[0] === null && value[1] === null;
}

/** Whether the value of a cas is `[key from to]`, which some tests write in place of `[key [from to]]`. */
export function isKeyedCas(value: unknown): value is readonly [unknown, unknown, unknown] {
  return Array.isArray(value) && value.length === 3;
}

export function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}
