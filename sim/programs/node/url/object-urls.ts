/** `URL.createObjectURL` for one program. Node's own ids are random, and its blobs are never freed. */
import realBuffer from 'node:buffer';
import type { webcrypto } from 'node:crypto';
import { nodeError } from '../../errors/errors.ts';
import type { Guest } from '../../program/guest.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import { perBoot } from '../../program/per-boot.ts';

interface ObjectUrls {
  create(blob: unknown): string;
  revoke(url: unknown): void;
  resolve(url: unknown): Blob | undefined;
}

export const objectUrlsOf = perBoot(makeObjectUrls);

function makeObjectUrls({ globals }: Guest): ObjectUrls {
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

/** Once for each thread. */
export function interceptObjectUrls(): void {
  const holder = URL as unknown as Holder;
  intercept(holder, 'createObjectURL', (guest) => objectUrlsOf(guest).create as AnyFunction);
  intercept(holder, 'revokeObjectURL', (guest) => objectUrlsOf(guest).revoke as AnyFunction);
  intercept(
    realBuffer as unknown as Holder,
    'resolveObjectURL',
    (guest) => objectUrlsOf(guest).resolve as AnyFunction,
  );
}
