import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('no debugger listens to a program', () =>
  expectSameAsNode(`
    import inspector from 'node:inspector';
    import { url } from 'node:inspector/promises';
    console.log(inspector.url(), url(), inspector.close());`));
