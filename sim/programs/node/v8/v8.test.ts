import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('values are serialized, and the heap has room', () =>
  expectSameAsNode(`
    import v8 from 'node:v8';
    console.log(v8.deserialize(v8.serialize(new Map([[1, new Date(0)]]))));
    const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics();
    console.log(used > 0, used < limit);`));
