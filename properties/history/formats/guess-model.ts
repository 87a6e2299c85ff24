/**
 * Guesses the models that fit a history from the names, fields and answers of its operations. Different
 * objects have operations of the same name, so several models may fit.
 */
import { madeAt } from '../../map-entries.ts';
import type { Operation } from '../history.ts';
import type { ModelName } from '../linearizability/models-by-name.ts';
import { TransactionClues } from '../linearizability/models/transaction-steps.ts';

/** The models that fit the operations of a history. */
export interface FittingModels {
  /** The most usual one first. Empty if no model has such operations. */
  readonly models: readonly ModelName[];
  /** Whether there are too few kinds of operations to exclude other objects. */
  readonly isOpen: boolean;
}

/** The shape of a response, which tells objects apart. `versioned` is an object with a `version`. */
type AnswerKind = 'number' | 'boolean' | 'null' | 'list' | 'versioned' | 'other';

/** The operations of a history. */
interface Seen {
  /** Whether a completed operation of that name had such an answer. */
  answered(name: string, how: (answer: AnswerKind) => boolean): boolean;
  /** Whether an operation has that field. */
  has(field: string): boolean;
}

interface Kind {
  readonly model: ModelName;
  /** All operations of the history must have one of these names. */
  readonly names: readonly string[];
  /** A further condition, for models with the same names of operations. */
  readonly if?: (seen: Seen) => boolean;
}

const registers = ['read', 'write', 'cas'];
const locks = ['acquire', 'release'];

const kinds: readonly Kind[] = [
  // The registers of this package answer {value, version}.
  {
    model: 'register',
    names: ['get', 'put', 'delete', 'cas'],
    if: (seen) => showsVersions(seen, ['get', 'put']) || seen.has('version'),
  },
  { model: 'cas-register', names: registers, if: (seen) => !showsVersions(seen, registers) },
  { model: 'versioned-register', names: registers, if: (seen) => showsVersions(seen, registers) },
  {
    model: 'kv',
    names: ['get', 'put', 'append'],
    if: (seen) => !showsVersions(seen, ['get', 'put']) && !seen.has('version'),
  },
  {
    model: 'counter',
    names: ['read', 'add', 'addAndGet'],
    if: (seen) =>
      !seen.answered('read', (answer) => answer !== 'number') &&
      !seen.answered('add', (answer) => answer === 'boolean'),
  },
  {
    model: 'set',
    names: ['add', 'remove', 'contains', 'read'],
    if: (seen) => !seen.answered('read', (answer) => answer !== 'list'),
  },
  { model: 'transactions', names: ['txn'] },
  { model: 'queue', names: ['enqueue', 'dequeue'] },
  { model: 'unordered-queue', names: ['enqueue', 'dequeue'] },
  { model: 'stack', names: ['push', 'pop'] },
  { model: 'leased-lock', names: [...locks, 'renew'], if: (seen) => seen.has('leaseUs') },
  {
    model: 'fenced-mutex',
    names: locks,
    if: (seen) => isLock(seen) && seen.answered('acquire', (answer) => answer === 'number'),
  },
  // An operation that names a client besides its process belongs to a lock with an owner.
  { model: 'mutex', names: locks, if: (seen) => answersWhether(seen) && !seen.has('client') },
  { model: 'owned-mutex', names: locks, if: answersWhether },
  { model: 'reentrant-mutex', names: locks, if: answersWhether },
  { model: 'semaphore', names: locks, if: (seen) => answersWhether(seen) || seen.has('permits') },
];

/** Collects what decides the model, from any number of operations in any order, in little memory. */
export class ModelClues {
  /** The kinds of answers, by the name of the operation. */
  readonly #answers = new Map<string, Set<AnswerKind>>();
  readonly #fields = new Set<string>();
  readonly #transactions = new TransactionClues();
  #hasNameless = false;

  /** An operation may be taken twice: with the outcome `info` when it begins, and again when it ends. */
  take(operation: Pick<Operation, 'op' | 'outcome' | 'value'>): void {
    const { op, outcome, value } = operation;
    this.#transactions.take(operation);
    const name = typeof op === 'object' && op !== null && 'f' in op ? op.f : undefined;
    if (typeof name !== 'string') {
      this.#hasNameless = true;
      return;
    }
    for (const field in op as object) this.#fields.add(field);
    const answers = madeAt(this.#answers, name, () => new Set());
    if (outcome === 'ok' && value !== undefined) answers.add(kindOfAnswer(value));
  }

  /** The number of different clues. `fitting` can change only when this grows. */
  get size(): number {
    let size = this.#fields.size + this.#transactions.size + Number(this.#hasNameless);
    for (const answers of this.#answers.values()) size += 1 + answers.size;
    return size;
  }

  fitting(): FittingModels {
    if (this.#transactions.areTransactions) return { models: ['transactions'], isOpen: false };
    if (this.#hasNameless) return { models: [], isOpen: true };
    const seen: Seen = {
      answered: (name, how) => [...(this.#answers.get(name) ?? [])].some(how),
      has: (field) => this.#fields.has(field),
    };
    const models = this.#withTheseNames()
      .filter((kind) => kind.if?.(seen) ?? true)
      .map(({ model }) => model);
    const shows = models.some((name) => name === 'register' || name === 'versioned-register');
    // Every object can be read.
    const onlyReads = [...this.#answers.keys()].every((name) => name === 'read' || name === 'get');
    return { models, isOpen: !shows && onlyReads };
  }

  /** Whether no model can fit, whatever operations follow. */
  isHopeless(): boolean {
    return (
      !this.#transactions.mayBeTransactions && (this.#hasNameless || this.#withTheseNames().length === 0)
    );
  }

  #withTheseNames(): readonly Kind[] {
    const names = [...this.#answers.keys()];
    return kinds.filter((kind) => names.every((name) => kind.names.includes(name)));
  }
}

export function fittingModels(operations: readonly Operation[]): FittingModels {
  const clues = new ModelClues();
  for (const operation of operations) clues.take(operation);
  return clues.fitting();
}

/** @returns the name of the first model that fits; `null` if none does */
export function guessModel(operations: readonly Operation[]): string | null {
  return fittingModels(operations).models[0] ?? null;
}

/** The only model that fits; `null` if there is none. */
export function onlyModel({ models, isOpen }: FittingModels): string | null {
  return models.length === 1 && !isOpen ? models[0]! : null;
}

function kindOfAnswer(value: unknown): AnswerKind {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'list';
  if (typeof value === 'object') return 'version' in value ? 'versioned' : 'other';
  return typeof value === 'number' ? 'number' : typeof value === 'boolean' ? 'boolean' : 'other';
}

function showsVersions(seen: Seen, names: readonly string[]): boolean {
  return names.some((name) => seen.answered(name, (answer) => answer === 'versioned'));
}

/** Excludes the lock of this package, whose model needs the length of sessions. */
function isLock(seen: Seen): boolean {
  return !seen.has('lock') && !seen.has('leaseUs') && !seen.has('permits');
}

/** Whether locks answer only whether they did it, or nothing. */
function answersWhether(seen: Seen): boolean {
  const isMore = (answer: AnswerKind): boolean => answer !== 'null' && answer !== 'boolean';
  return isLock(seen) && !locks.some((name) => seen.answered(name, isMore));
}
