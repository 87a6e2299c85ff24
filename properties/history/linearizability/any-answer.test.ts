/** A custom system may give any answer. Each built-in model must check it without an error. */
import { describe, expect, test } from 'vitest';
import { checkLinearizable } from './check.ts';
import { modelNamed, modelNames } from './models-by-name.ts';

const asked: readonly { readonly f: string }[] = [
  ...['read', 'dequeue', 'pop'].map((f) => ({ f })),
  ...['write', 'add', 'remove', 'contains', 'addAndGet', 'enqueue', 'push'].map((f) => ({ f, value: 1 })),
  ...['get', 'put', 'delete', 'append', 'getSiblings'].map((f) => ({ f, key: 'k', value: 'a' })),
  ...['putSiblings', 'casSiblings', 'deleteSiblings'].map((f) => ({ f, key: 'k', value: 1, actor: 'a' })),
  { f: 'cas', key: 'k', version: 0, value: 1 } as { f: string },
  { f: 'cas', from: 1, to: 2 } as { f: string },
  { f: 'txn', ops: [['r', 'k', null]] } as { f: string },
  { f: 'leaseGrant', lease: 'l' } as { f: string },
  ...['acquire', 'release'].map((f) => ({ f, client: 1, permits: 1 })),
  ...['acquire', 'release', 'renew'].map((f) => ({ f, lock: 'l', holder: 'h', token: 1, waitUs: 0 })),
  ...['createBarrier', 'register', 'arrive'].map((f) => ({
    f,
    barrier: 'b',
    participant: 'p',
    creation: 1,
    generation: 1,
  })),
];
const answers: readonly unknown[] = [
  ...[undefined, null, 0, 'x', true, [], [null], {}],
  ...[{ value: null }, { error: null }, { token: null }, { version: null }, { siblings: null }],
  [['r', 'k', 1]],
  { revision: 1 },
];

/** Two equal requests with equal answers, one after the other. */
function check(name: string, op: unknown, value: unknown, place: number): string {
  const one = { process: 0, op, outcome: 'ok', value, session: 1 } as const;
  const history = [
    { ...one, id: 1, invokedAt: 1, completedAt: 2, place },
    { ...one, id: 2, invokedAt: 3, completedAt: 4, place: place * 2 },
  ];
  try {
    return checkLinearizable(modelNamed(name), history, { searchAnyway: true }).verdict;
  } catch (error) {
    // Requests may be malformed for a model. Answers never are.
    if ((error as { readonly code?: unknown }).code === 'BAD_OPERATION') return 'refused';
    throw error;
  }
}

describe.each(modelNames)('the model %s', (name) => {
  test('checks any answer without an error', () => {
    const verdicts = new Set<string>();
    for (const op of asked) {
      for (const value of answers) for (const place of [0, 1]) verdicts.add(check(name, op, value, place));
    }
    expect([...verdicts]).toContain('violation');
  });
});
