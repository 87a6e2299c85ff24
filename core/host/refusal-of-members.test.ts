import { expect, test } from 'vitest';
import { levels } from '../level.ts';
import { levelOfAddresses } from './refusal-of-members.ts';

test('a member beyond loopback needs replicas that can read its address', () => {
  expect(levelOfAddresses({ hosts: 'next=2 0=127.0.0.1:1 1=[::1]:1' })).toBe(levels.first);
  expect(levelOfAddresses({ hosts: 'next=2 0=127.0.0.1:1 1=db1.test:1' })).toBe(levels.fleets);
});
