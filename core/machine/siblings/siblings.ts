/**
 * Registers that keep concurrent values. A key has siblings, each under the dot of its write, and a clock of
 * all writes to it. A write removes what its context covers; resolve.ts decides about the rest.
 *
 * Every answer to a write shows the current siblings, together with the context that covers them. A context
 * without these values would let a client overwrite updates that it has not read.
 */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import { defined } from '../../assert.ts';
import type { Refusal } from '../answer.ts';
import type { Effects } from '../contract.ts';
import { fitsName } from '../plain-data.ts';
import type { Settings } from '../settings/settings.ts';
import type { Steps } from '../../slices.ts';
import { readSavedMap, SortedMap } from '../sorted-map.ts';
import { clockOf, counterOf, isWithin, withDot } from './dotted-clock.ts';
import { keyStateCodec, keyStateOf, siblingOf } from './key-state.ts';
import type { KeyState } from './key-state.ts';
import type { Context, SiblingOperation } from './operations.ts';
import { resolve, valueFits } from './resolve.ts';
import type { Sibling } from './resolve.ts';
import type { SiblingRules } from './rules.ts';
import { strategyOf } from './strategies.ts';
import type { ConflictConfiguration } from './strategies.ts';

// Frozen, because all machines of the process share it, and answers contain clocks without a copy.
const empty: KeyState = { siblings: [], clock: Object.freeze<[]>([]), hash: 0, bytes: 0, strategy: null };

type Op<F extends SiblingOperation['f']> = Extract<SiblingOperation, { readonly f: F }>;
type Write = Op<'putSiblings'> | Op<'deleteSiblings'> | Op<'casSiblings'>;

export class Siblings {
  readonly #rules: SiblingRules;
  readonly #settings: Settings;
  readonly #conflicts: ConflictConfiguration;
  readonly #keys: SortedMap<KeyState>;
  digest = 0;
  /** The `storedBytes` of all keys. */
  bytes = 0;

  constructor(rules: SiblingRules, settings: Settings, conflicts: ConflictConfiguration) {
    this.#settings = settings;
    this.#rules = rules;
    this.#conflicts = conflicts;
    this.#keys = new SortedMap(keyStateCodec(settings.sizes), settings.sizes.pageKeys);
  }

  read(key: string): unknown {
    return shown(key, this.#keys.get(key) ?? empty);
  }

  apply(index: number, op: SiblingOperation, effects: Effects): unknown {
    const { key } = op;
    const { keyBytes } = this.#settings.sizes;
    if (!fitsName(key, keyBytes)) return { error: 'KEY_TOO_LONG', limit: keyBytes };
    return op.f === 'getSiblings' ? this.read(key) : this.#write(index, op, effects);
  }

  /** How much a write would add to `bytes`. */
  growthBy({ f, key, actor, value, context }: Op<'putSiblings' | 'casSiblings'>): number {
    const before = this.#keys.get(key) ?? empty;
    const carried = (context === undefined ? null : clockOf(context))?.clock ?? empty.clock;
    // A comparison replaces all values or writes nothing.
    const seen = f === 'casSiblings' ? before.clock : carried;
    const counter = counterOf(before.clock, actor) + 1;
    const newest = siblingOf(actor, counter, value, Number.MAX_SAFE_INTEGER, 0);
    const strategy = strategyOf(key, this.#conflicts);
    const resolved = resolve(
      this.#rules,
      this.#settings,
      this.#conflicts.merges,
      strategy,
      key,
      before.siblings,
      seen,
      newest,
    );
    // A write that would fail now needs room, too: entries that are not applied yet may let it succeed.
    const fails = resolved === 'rejected' || 'error' in resolved;
    const siblings = fails ? [...before.siblings, newest] : resolved.siblings;
    return keyStateOf(key, siblings, withDot(before.clock, actor, counter), null).bytes - before.bytes;
  }

  #write(index: number, op: Write, effects: Effects): unknown {
    const { key, actor } = op;
    const rules = this.#rules;
    const before = this.#keys.get(key) ?? empty;
    const carried = op.context === undefined ? { key, clock: empty.clock } : clockOf(op.context);
    if (carried === null) return { error: 'CONTEXT_MALFORMED', key };
    if (carried.key !== key) return { error: 'CONTEXT_KEY', key, of: carried.key };
    if (!isWithin(carried.clock, before.clock)) return { error: 'CONTEXT_AHEAD', ...shown(key, before) };
    const { keyBytes } = this.#settings.sizes;
    if (!fitsName(actor, keyBytes)) return { error: 'KEY_TOO_LONG', limit: keyBytes };
    if (op.f === 'casSiblings' && !isWithin(before.clock, carried.clock))
      return compared(false, shown(key, before));
    const overLimit = this.#overLimit(op, before);
    if (overLimit !== null) return overLimit;
    const strategy = before.strategy ?? strategyOf(key, this.#conflicts);
    const counter = rules.nextCounter(before.clock, actor);
    const wallUs = op.f === 'putSiblings' ? (op.wallUs ?? 0) : 0;
    const incoming = op.f === 'deleteSiblings' ? null : siblingOf(actor, counter, op.value, index, wallUs);
    const { merges } = this.#conflicts;
    const resolved = resolve(
      rules,
      this.#settings,
      merges,
      strategy,
      key,
      before.siblings,
      carried.clock,
      incoming,
    );
    if (resolved === 'rejected') {
      const { siblings, context } = shown(key, before);
      return { rejected: true, siblings, context };
    }
    if ('error' in resolved) return resolved;
    const grown = withDot(before.clock, actor, counter);
    const clock = op.f === 'deleteSiblings' ? rules.tombstone(grown) : rules.kept(grown, actor);
    const { siblings, merged } = resolved;
    const after = keyStateOf(key, siblings, clock, strategy);
    this.#set(key, before, after);
    effects.observe({
      kind: 'siblingsWritten',
      index,
      key,
      operation: op.f === 'deleteSiblings' ? 'delete' : 'write',
      actor,
      counter,
      strategy: strategy.strategy,
      merge: strategy.merge ?? '',
      carried: carried.clock,
      removed: before.siblings.filter((one) => !siblings.includes(one)).map(dotText),
      kept: siblings.map(dotText),
      clock,
      merged,
      value: merged.length > 0 ? defined(siblings[0], 'a merge leaves one sibling').value : null,
    });
    const answer = shown(key, after);
    return op.f === 'casSiblings' ? compared(true, answer) : answer;
  }

  #overLimit(op: Write, before: KeyState): Refusal | null {
    const { key, actor } = op;
    const { clock } = before;
    const { sizes, firstValueBytes } = this.#settings;
    if (op.f !== 'deleteSiblings' && !valueFits(op.value, firstValueBytes)) {
      return { error: 'VALUE_TOO_LARGE', limit: firstValueBytes };
    }
    const { keys } = this.#settings.limits;
    if (before === empty && !this.#rules.mayAddKey(this.#keys.size, keys)) {
      return { error: 'TOO_MANY_KEYS', limit: keys };
    }
    return counterOf(clock, actor) > 0 || this.#rules.mayAddActor(clock.length, sizes.keyActors)
      ? null
      : { error: 'KEY_ACTORS_FULL', key, limit: sizes.keyActors };
  }

  #set(key: string, before: KeyState, after: KeyState): void {
    this.digest ^= before.hash ^ after.hash;
    this.bytes += after.bytes - before.bytes;
    this.#keys.set(key, after);
  }

  /** Writes the whole state, by key in code unit order. */
  save(writer: ByteWriter): Steps {
    return this.#keys.save(writer);
  }

  restore(reader: ByteReader): Steps {
    return readSavedMap(reader, keyStateCodec(this.#settings.sizes), (key, state) =>
      this.#set(key, this.#keys.get(key) ?? empty, state),
    );
  }
}

type Shown = Pick<Sibling, 'actor' | 'counter' | 'value'>;

function isBehind(a: Shown, b: Shown): boolean {
  return a.actor === b.actor ? a.counter > b.counter : a.actor > b.actor;
}

interface Standing {
  readonly siblings: readonly Shown[];
  readonly context: Context;
}

/** The answer to a compare-and-set. It names each field, because V8 spreads objects slowly. */
function compared(done: boolean, { siblings, context }: Standing): object {
  return { done, siblings, context };
}

/** The siblings, ordered by dot, and the context that covers them. */
function shown(key: string, { siblings, clock }: KeyState): Standing {
  const sorted: Shown[] = [];
  // An insertion sort, because there are few.
  for (const { actor, counter, value } of siblings) {
    const one = { actor, counter, value };
    let at = sorted.length;
    for (; at > 0; at -= 1) {
      const before = defined(sorted[at - 1], 'the sorted part has no gaps');
      if (!isBehind(before, one)) break;
      sorted[at] = before;
    }
    sorted[at] = one;
  }
  return { siblings: sorted, context: { key, clock } };
}

function dotText({ dot }: Sibling): string {
  return dot;
}
