import { expect, test } from 'vitest';
import { isOnTheWay, wishOf } from './member-list.ts';

const before = { voters: [0], learners: [], since: 0, hosts: 'next=1 0=127.0.0.1:7000' };
const wish = wishOf(before, { add: ['127.0.0.1:7001'] });
const halfway = { voters: [0], learners: [1], voted: [0], since: 5, hosts: wish.hosts };

test.each([
  ['its own first step', halfway, true],
  ['the members before, if that step was lost', before, true],
  ["another operator's learner", { ...halfway, hosts: wish.hosts.replace('7001', '7002') }, false],
  ['a voter that was made a learner again', { ...halfway, voted: [0, 1] }, false],
])('whether a change goes on from %s', (_, found, goesOn) => {
  expect(isOnTheWay(found, before, wish)).toBe(goesOn);
});
