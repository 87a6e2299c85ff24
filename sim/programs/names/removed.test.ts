import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { namedNode, oldestNode } from '../program/seen-node.ts';
import { admit } from './exports.ts';

test('a program that sees Node 20 finds the names that later Nodes have removed', async () => {
  const program = `
    import buffer from 'node:buffer';
    import fs from 'node:fs';
    import timers from 'node:timers';
    import util from 'node:util';
    console.log(buffer.SlowBuffer(2).length, fs.F_OK, fs.R_OK, typeof timers.enroll, typeof util.log);`;
  expect((await runProgram(program, { node: oldestNode })).lines).toEqual(['2 0 4 function function']);
});

test('the stand-ins answer as the originals did, or refuse the call by name', () => {
  const util = admit('util', {} as Record<string, (value: unknown) => boolean>, oldestNode);
  const accepting = (value: unknown) =>
    Object.keys(util).filter((name) => /^is/.test(name) && util[name]!(value));
  expect([null, 1, new Date(0), () => {}, new RangeError()].map(accepting)).toEqual([
    ['isNull', 'isNullOrUndefined', 'isPrimitive'],
    ['isNumber', 'isPrimitive'],
    ['isDate', 'isObject'],
    ['isFunction'],
    ['isError', 'isObject'],
  ]);
  expect(admit('timers', {} as { enroll?: () => void }, oldestNode).enroll).toThrow('node:timers.enroll');
  expect(admit('util', {}, namedNode('24'))).not.toHaveProperty('isDate');
});
