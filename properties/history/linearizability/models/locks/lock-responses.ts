/** Lists the responses that the model `lock` allows, for the report on a wrong one. */
import { anyValue, atLeast, stillWaiting, type ResponseFields } from '../../allowed-response.ts';
import type { LockCase, LockOp } from './lock.ts';

/** A response to try, and how a report shows it if more values are legal than the one that was tried. */
interface Trial {
  readonly tried: ResponseFields;
  readonly shown?: ResponseFields;
}

/** The first of these that a response has decides what it means. */
const decidingFields = ['error', 'token', 'busy', 'timeout', 'cancelled', 'queued'];

const refusals: readonly Trial[] = [{ tried: { error: 'STALE_TOKEN' } }, { tried: { error: 'NOT_OWNER' } }];

/**
 * Tries each kind of response on the model itself, so that the list cannot disagree with the verdict.
 * @param isLegal whether the model accepts a response to an operation in the case `s`
 */
export function allowedInCase(
  s: LockCase,
  op: LockOp,
  observed: ResponseFields,
  isLegal: (op: LockOp, response: ResponseFields) => boolean,
): readonly ResponseFields[] {
  const legal = (asked: LockOp): readonly ResponseFields[] =>
    trialsOf(s, asked)
      .filter(({ tried }) => isLegal(asked, tried))
      .map(({ tried, shown }) => withUnchecked({ ...tried, ...shown }, observed, asked));
  const responses = legal(op);
  if (responses.length > 0) return responses;
  if (op.f === 'grant') return [stillWaiting];
  // A request that need not wait gets the lock at once.
  return op.f === 'enqueue' ? legal({ ...op, f: 'acquire' }) : [];
}

function trialsOf({ own, last }: LockCase, op: LockOp): readonly Trial[] {
  const grant = { tried: { token: last + 1, count: 1 }, shown: { token: atLeast(last + 1) } };
  const count = own?.count ?? 0;
  switch (op.f) {
    case 'acquire': {
      const reentry =
        own?.token === 0
          ? { tried: { token: last, count: count + 1 }, shown: { token: atLeast(last) } }
          : { tried: { token: own?.token, count: count + 1 } };
      const refusal = { tried: op.waitUs === 0 ? { busy: true } : { timeout: true } };
      return own === null ? [grant, refusal] : [reentry, grant, refusal];
    }
    case 'enqueue':
      return [{ tried: { queued: true } }];
    case 'grant':
      return [grant];
    case 'release':
      return [{ tried: { released: true, count: count - 1 } }, ...refusals];
    case 'renew':
      return [{ tried: { renewed: true } }, ...refusals];
    case 'guard':
      return [{ tried: { passed: true } }, ...refusals.slice(0, 1)];
    case 'close':
      return [];
  }
}

/** Adds the other fields of an observed response of the same kind, which the model does not check. */
function withUnchecked(allowed: ResponseFields, observed: ResponseFields, op: LockOp): ResponseFields {
  if (kindOf(allowed, op) !== kindOf(observed, op)) return allowed;
  // The model does not ask for the flag `released`. It only tells a reader what kind of response is meant.
  const { released: _, ...checked } = allowed;
  const unchecked = Object.keys(observed).filter((name) => !Object.hasOwn(checked, name));
  return { ...checked, ...Object.fromEntries(unchecked.map((name) => [name, anyValue])) };
}

function kindOf(response: ResponseFields, { f }: LockOp): string | undefined {
  const isAcquire = f === 'acquire' || f === 'enqueue' || f === 'grant';
  return (isAcquire ? decidingFields : ['error']).find((name) => response[name] !== undefined);
}
