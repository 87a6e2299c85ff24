/**
 * Forms as bodies of `Request` and `Response`, and so of `fetch`. Node writes a random text between their
 * parts, which the seed does not decide.
 */
import type { Random } from '../../../../core/ports.ts';
import { interceptClass } from '../../program/intercept.ts';

export function interceptForms(): void {
  interceptClass([globalThis], 'Request', ({ ports: { random } }, args) => {
    const [input, init] = args as [unknown, RequestInit | undefined];
    return init?.body instanceof FormData ? [input, { ...init, body: blobOf(init.body, random) }] : args;
  });
  interceptClass([globalThis], 'Response', ({ ports: { random } }, args) => {
    const [body, ...rest] = args;
    return body instanceof FormData ? [blobOf(body, random), ...rest] : args;
  });
}

function blobOf(form: FormData, random: Random): Blob {
  // As long as that of Node.
  const boundary = `----formdata-undici-0${String(random.below(1e9)).padStart(11, '0')}`;
  const parts: (string | Blob)[] = [];
  for (const [name, value] of form) {
    const field = `--${boundary}\r\nContent-Disposition: form-data; name="${escaped(withReturns(name))}"`;
    if (typeof value === 'string') parts.push(`${field}\r\n\r\n${withReturns(value)}\r\n`);
    else {
      const type = value.type === '' ? 'application/octet-stream' : value.type;
      parts.push(
        `${field}; filename="${escaped(value.name)}"\r\nContent-Type: ${type}\r\n\r\n`,
        value,
        '\r\n',
      );
    }
  }
  parts.push(`--${boundary}--\r\n`);
  return new Blob(parts, { type: `multipart/form-data; boundary=${boundary}` });
}

function withReturns(text: string): string {
  return text.replace(/\r?\n|\r/g, '\r\n');
}

function escaped(name: string): string {
  return name.replace(/\n/g, '%0A').replace(/\r/g, '%0D').replace(/"/g, '%22');
}
