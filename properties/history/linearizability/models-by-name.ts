/** The built-in models by name. */
import { nearest } from '../../../core/text/nearest.ts';
import type { AnyModel, Model } from './model.ts';
import { barrier } from './models/barriers/barrier.ts';
import { casRegister } from './models/cas-register.ts';
import { counter } from './models/counter.ts';
import { etcd } from './models/etcd/etcd.ts';
import { fencedMutex } from './models/locks/fenced-mutex.ts';
import { kv } from './models/kv.ts';
import { leasedLock } from './models/locks/leased-lock.ts';
import { lock } from './models/locks/lock.ts';
import { mutex } from './models/locks/mutex.ts';
import { ownedMutex } from './models/locks/owned-mutex.ts';
import { queue } from './models/collections/queue.ts';
import { reentrantMutex } from './models/locks/reentrant-mutex.ts';
import { register } from './models/register.ts';
import { semaphore } from './models/locks/semaphore.ts';
import { set } from './models/collections/set.ts';
import { siblings } from './models/siblings.ts';
import { stack } from './models/collections/stack.ts';
import { transactions } from './models/transactions.ts';
import { unorderedQueue } from './models/collections/unordered-queue.ts';
import { versionedRegister } from './models/versioned-register.ts';

/** The built-in models by name. If several fit a history, the first of them is the guess. */
export const builtInModels = {
  // The objects of the replicated state machine of this package.
  register,
  siblings: siblings([]),
  lock,
  barrier,
  // General objects.
  'cas-register': casRegister,
  'versioned-register': versionedRegister,
  kv,
  transactions,
  counter,
  set,
  queue,
  'unordered-queue': unorderedQueue,
  stack,
  mutex,
  'owned-mutex': ownedMutex,
  'reentrant-mutex': reentrantMutex,
  'fenced-mutex': fencedMutex,
  'leased-lock': leasedLock,
  semaphore,
  etcd,
};

/** The type of each built-in model, by name. */
export type BuiltInModels = Readonly<typeof builtInModels>;

/** The name of a built-in model. */
export type ModelName = keyof BuiltInModels;

/** The requests of a built-in model. */
export type OpOf<Name extends ModelName> =
  Required<BuiltInModels>[Name] extends Model<infer _State, infer Op, infer _Value> ? Op : never;

/** The responses of a built-in model. */
export type ValueOf<Name extends ModelName> =
  Required<BuiltInModels>[Name] extends Model<infer _State, infer _Op, infer Value> ? Value : never;

/** A map, because a name may be any text that a user typed. */
const models: ReadonlyMap<string, AnyModel> = new Map(
  Object.entries(builtInModels) as unknown as [string, AnyModel][],
);

/** The names for `modelNamed`, in the order in which they are listed. */
export const modelNames: readonly ModelName[] = Object.keys(builtInModels) as ModelName[];

/** Thrown for the name of a model that does not exist. */
export class UnknownModel extends Error {
  readonly code = 'UNKNOWN_MODEL';
  /** Similar names, the nearest first. May be empty. */
  readonly nearest: readonly string[];
  constructor(name: string) {
    const near = nearest(name, modelNames);
    const meant = near.length === 0 ? '' : ` Nearest: ${near.join(', ')}.`;
    super(
      `there is no model ${JSON.stringify(name)}.${meant} Built in: ${modelNames.join(', ')}. Or pass a model of your own.`,
    );
    this.name = 'UnknownModel';
    this.nearest = near;
  }
}

/**
 * A built-in model. `siblings` keeps all concurrent values, `reentrant-mutex` may be held twice, `semaphore`
 * has two permits, and each operation of `leased-lock` names its lease. For other settings, use `siblings`,
 * `reentrantMutexOf`, `semaphoreOf` and `leasedLockOf`.
 *
 * @throws UnknownModel if there is none of that name
 */
export function modelNamed(name: string): AnyModel {
  const model = models.get(name);
  if (model === undefined) throw new UnknownModel(name);
  return model;
}

/**
 * The model itself, or the built-in one of that name.
 *
 * @throws UnknownModel if there is none of that name
 */
export function modelOf<State, Op, Value>(
  model: ModelName | Model<State, Op, Value>,
): Model<State, Op, Value> {
  return typeof model === 'string' ? (modelNamed(model) as Model<State, Op, Value>) : model;
}

export function isBuiltIn(model: AnyModel): boolean {
  return models.get(model.name) === model;
}
