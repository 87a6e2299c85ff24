/**
 * Guesses the models that fit a history from the names, fields and answers of its operations. Different
 * objects have operations of the same name, so several models may fit.
 */
import type { Operation } from '../history.ts';
import type { AnswerKind, Clues } from '../linearizability/history-rules.ts';
import { modelNamed, modelNames, type ModelName } from '../linearizability/models-by-name.ts';
import { TransactionClues } from '../linearizability/models/transaction-steps.ts';

/** The models that fit the operations of a history. */
export interface FittingModels {
  /** The most usual one first. Empty if no model has such operations. */
  readonly models: readonly ModelName[];
  /** Whether there are too few kinds of operations to exclude other objects. */
  readonly isOpen: boolean;
}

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
    const answers = this.#answers.getOrInsertComputed(name, () => new Set());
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
    const clues: Clues = {
      answered: (name, how) => [...(this.#answers.get(name) ?? [])].some(how),
      has: (field) => this.#fields.has(field),
    };
    const models = this.#withTheseNames().filter((model) => modelNamed(model).fitsClues?.(clues) ?? true);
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

  /** A model that declares no operations is never guessed. */
  #withTheseNames(): readonly ModelName[] {
    const names = [...this.#answers.keys()];
    return modelNames.filter((model) => {
      const { operationKinds } = modelNamed(model);
      return operationKinds !== undefined && names.every((name) => Object.hasOwn(operationKinds, name));
    });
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
