/** Maps the names of operations to their meanings in the built-in models. */

/** Operations whose `:value` is their argument, even if it is nil. */
export const given: ReadonlySet<string> = new Set([
  ...['write', 'put', 'append', 'enqueue', 'push'],
  ...['add', 'addAndGet', 'remove', 'contains'],
]);

/** Operations that answer whether they took effect. If the answer repeats the request, they did. */
export const answersDone: ReadonlySet<string> = new Set(['cas', 'acquire', 'release', 'renew']);

/** Operations that take no argument, and return a value of the object. */
export const returnsValue: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'pop']);

/** Whether name and value describe the whole request. Other operations depend on the model. */
export function isKnownOperation(f: string): boolean {
  return given.has(f) || answersDone.has(f) || returnsValue.has(f) || f === 'txn' || f === 'drain';
}
