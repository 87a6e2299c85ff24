/** A `File` has the time at which it was made. Node would read the real clock for it. */
import realBuffer from 'node:buffer';
import type { Holder } from '../../program/intercept.ts';
import { intercept, interceptClass } from '../../program/intercept.ts';
import { timed } from '../time/real-clock.ts';

/** Once for each thread. */
export function interceptFiles(): void {
  interceptClass(
    [globalThis, realBuffer],
    'File',
    timed(2, 'lastModified', (guest) => guest.wallMs()),
  );
  interceptFormFiles();
}

/** Forms make files of blobs, and of what they parse. */
function interceptFormFiles(): void {
  const form = FormData.prototype as unknown as Holder;
  for (const method of ['append', 'set'])
    intercept(
      form,
      method,
      (_, real) =>
        function (this: unknown, ...args) {
          const [name, value, fileName] = args;
          const isReady = !(value instanceof Blob) || (value instanceof File && fileName === undefined);
          return Reflect.apply(real, this, isReady ? args : [name, fileOf(value, fileName)]);
        },
    );
  for (const { prototype } of [Request, Response])
    intercept(
      prototype as unknown as Holder,
      'formData',
      (_, real) =>
        async function (this: unknown, ...args) {
          const own = new FormData();
          for (const [name, value] of (await Reflect.apply(real, this, args)) as FormData)
            own.append(
              name,
              typeof value === 'string' ? value : new File([value], value.name, { type: value.type }),
            );
          return own;
        },
    );
}

function fileOf(blob: Blob, name: unknown = 'blob'): File {
  const { type } = blob;
  return new File(
    [blob],
    String(name),
    blob instanceof File ? { type, lastModified: blob.lastModified } : { type },
  );
}
