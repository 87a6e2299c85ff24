/** Converts between paths and URLs as Node does on Linux. */
import url from 'node:url';

interface Options {
  readonly windows?: boolean | undefined;
}

const onLinux = (options?: Options): Options => ({ windows: options?.windows ?? false });

export function fileURLToPath(given: string | URL, options?: Options): string {
  return url.fileURLToPath(given, onLinux(options));
}

export function pathToFileURL(path: string, options?: Options): URL {
  const made = url.pathToFileURL(path, onLinux(options));
  // On Windows, Node doubles the slash of the root.
  return made.href === 'file:////' ? new URL('file:///') : made;
}

/** `node:url` for a program. */
export function makeUrl(): object {
  const { fileURLToPathBuffer: toBuffer } = url as { fileURLToPathBuffer?: (...given: unknown[]) => Buffer };
  const fileURLToPathBuffer = (given: unknown, options?: Options): Buffer =>
    toBuffer!(given, onLinux(options));
  return { ...url, fileURLToPath, pathToFileURL, ...(toBuffer !== undefined && { fileURLToPathBuffer }) };
}
