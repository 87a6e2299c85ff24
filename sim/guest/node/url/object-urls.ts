/** `URL.createObjectURL` for one program. Node's own ids are random, and its blobs are never freed. */
import type { webcrypto } from 'node:crypto';
import { nodeError } from '../../errors/errors.ts';
import type { Guest } from '../../program/guest.ts';

export interface ObjectUrls {
  create(blob: unknown): string;
  revoke(url: unknown): void;
  resolve(url: unknown): Blob | undefined;
}

export function makeObjectUrls({ globals }: Guest): ObjectUrls {
  const blobs = new Map<string, Blob>();
  return {
    create(blob) {
      if (!(blob instanceof Blob))
        throw nodeError('ERR_INVALID_ARG_TYPE', 'The "obj" argument must be an instance of Blob.', TypeError);
      const url = `blob:nodedata:${(globals['crypto'] as webcrypto.Crypto).randomUUID()}`;
      blobs.set(url, new Blob([blob], { type: blob.type }));
      return url;
    },
    revoke: (url) => void blobs.delete(String(url)),
    resolve: (url) => blobs.get(String(url)),
  };
}
