import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('buffers and streams are compressed, and broken data is an error', () =>
  expectSameAsNode(`
    import { Readable } from 'node:stream';
    import { text } from 'node:stream/consumers';
    import { promisify } from 'node:util';
    import zlib from 'node:zlib';
    const packed = await promisify(zlib.gzip)('hello '.repeat(3));
    console.log(await text(Readable.from([packed]).pipe(zlib.createGunzip())));
    await promisify(zlib.gunzip)('not packed').catch(({ code, message }) => console.log(code, message));`));
