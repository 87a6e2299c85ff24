import { expect, test, vi } from 'vitest';
import type { Guest } from '../../../../sim/programs/index.ts';
import { Fleet } from '../../../../sim/supervisor.ts';
import { RouteError } from '../clients/http-calls.ts';
import { MadeOnce } from './made-once.ts';

function clients() {
  const fleet = new Fleet(2);
  const work = (_: number, then: () => void) => setImmediate(then);
  const clientOf = (host: number) =>
    new MadeOnce({ ports: { supervisor: fleet.of(host) }, work } as unknown as Guest);
  return [clientOf(0), clientOf(1)] as const;
}

const given = [{ place: 'body', names: ['id'], value: '7' }] as const;
const refused = () => Promise.reject(new RouteError(-1, 'status 409'));

test('one client makes the write, and the other waits for its response', async () => {
  const make = vi.fn(async () => given);
  expect(await Promise.all(clients().map((one) => one.get(0, make)))).toEqual([given, given]);
  expect(make).toHaveBeenCalledOnce();
});

test('a refusal is a failure, but not after an attempt whose response was lost', async () => {
  await expect(clients()[0].get(0, refused)).rejects.toThrow('409');
  const [one, other] = clients();
  await expect(one.get(0, () => Promise.reject(new Error('reset')))).rejects.toThrow('reset');
  expect(await other.get(0, refused)).toBeNull();
});
