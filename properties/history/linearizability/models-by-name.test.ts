import { describe, expect, test } from 'vitest';
import { modelNamed, modelNames, UnknownModel } from './models-by-name.ts';

describe('the operations that the built-in models declare', () => {
  test('are missing only in the models that are never guessed', () => {
    const undeclared = modelNames.filter((name) => modelNamed(name).operationKinds === undefined);
    expect(undeclared).toEqual(['siblings', 'lock', 'barrier', 'etcd']);
  });

  test('have one kind for each name, because a file is read before its model is known', () => {
    const declared = modelNames.flatMap((name) => Object.entries(modelNamed(name).operationKinds ?? {}));
    const kinds = new Map(declared);
    expect(declared.filter(([f, kind]) => kinds.get(f) !== kind)).toEqual([]);
  });
});

describe('a model by its name', () => {
  test('exists for every listed name; siblings count as registers', () => {
    expect(modelNames).toHaveLength(20);
    for (const name of modelNames)
      expect(modelNamed(name).name).toBe(name === 'siblings' ? 'register' : name);
  });

  test('that does not exist gets suggestions of similar names', () => {
    const nearestOf = (name: string): readonly string[] => {
      try {
        modelNamed(name);
      } catch (error) {
        if (error instanceof UnknownModel) return error.nearest;
      }
      return expect.fail(`${name} is a model`);
    };
    expect(nearestOf('rentrant-mutx')).toEqual(['reentrant-mutex']);
    expect(nearestOf('Queues')).toEqual(['queue']);
    expect(nearestOf('cas_register')).toEqual(['cas-register', 'register', 'versioned-register']);
    expect(nearestOf('xyzzy')).toEqual([]);
    expect(nearestOf('q'.repeat(1_000_000))).toEqual([]);
    for (const name of ['__proto__', 'constructor', 'toString', '']) expect(nearestOf(name)).toEqual([]);
    expect(() => modelNamed('mutx')).toThrow(
      expect.objectContaining({
        code: 'UNKNOWN_MODEL',
        message:
          'there is no model "mutx". Nearest: mutex. Built in: register, siblings, lock, barrier, cas-register, versioned-register, kv, transactions, counter, set, queue, unordered-queue, stack, mutex, owned-mutex, reentrant-mutex, fenced-mutex, leased-lock, semaphore, etcd. Or pass a model of your own.',
      }) as Error,
    );
  });
});
