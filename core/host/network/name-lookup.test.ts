import { expect, test, vi } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { HostNames } from './name-lookup.ts';

test('a name is looked up again, once at a time, and keeps its addresses while the resolver fails', async () => {
  const lookUp = vi.fn<(host: string) => Promise<readonly string[]>>();
  const names = new HostNames(lookUp);
  lookUp.mockRejectedValue(new Error('ENOTFOUND'));
  await expect(names.addressesOf('a')).rejects.toThrow('ENOTFOUND');
  lookUp.mockResolvedValue(['192.0.2.2', '192.0.2.1']);
  await expect.poll(() => names.addressesOf('a')).toEqual(['192.0.2.1', '192.0.2.2']);
  lookUp.mockResolvedValue(['192.0.2.3']);
  await expect.poll(() => names.addressesOf('a')).toEqual(['192.0.2.3']);

  for (const failing of [() => Promise.reject(new Error('EAI_AGAIN')), () => new Promise<never>(() => {})]) {
    lookUp.mockClear().mockImplementation(failing);
    const seen = new Set<string>();
    await vi.waitUntil(
      async () => seen.add(String(await names.addressesOf('a'))) && lookUp.mock.calls.length > 0,
      waitMs,
    );
    expect([...seen]).toEqual(['192.0.2.3']);
  }
  for (let i = 0; i < 4; i += 1) await names.addressesOf('a');
  expect(lookUp).toHaveBeenCalledTimes(1);
});
