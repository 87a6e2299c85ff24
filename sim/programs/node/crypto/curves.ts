/**
 * The orders of elliptic curves: how many points one has. Node tells them only in keys that describe their
 * curve completely (RFC 3279, 2.3.5).
 */
import real from 'node:crypto';
import { infoOf, numbersIn } from './der.ts';

const orders = new Map<string, bigint>();

export function orderOf(curve: string): bigint {
  let order = orders.get(curve);
  if (order === undefined) {
    const options = { namedCurve: curve, paramEncoding: 'explicit' as const };
    const { privateKey } = real.generateKeyPairSync('ec', options);
    // A version, the order, and a cofactor. The other parts are no plain numbers.
    orders.set(curve, (order = numbersIn(infoOf(privateKey).parameters)[1]!));
  }
  return order;
}
