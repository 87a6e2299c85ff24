import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('the URL of a blob leads to it until it is revoked', () =>
  expectSameAsNode(`
    import { resolveObjectURL } from 'node:buffer';
    const url = URL.createObjectURL(new Blob(['text'], { type: 'a/b' }));
    console.log(url.startsWith('blob:nodedata:'), resolveObjectURL(url).type, await resolveObjectURL(url).text());
    URL.revokeObjectURL(url);
    console.log(resolveObjectURL(url));`));
