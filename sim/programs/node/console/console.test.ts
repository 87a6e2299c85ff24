import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('groups, tables and counts of the console', () =>
  expectSameAsNode(`
    console.group('group');
    console.log('%s is %d', 'Ann', 42, { deep: { deeper: { deepest: {} } } });
    console.groupEnd();
    console.table([{ a: 1, b: 'x' }, { a: 2 }]);
    for (const label of [undefined, 'x', undefined]) console.count(label);
    process.stdout.write('one ');
    process.stdout.write('line\\n');`));
