/** Reads the status of an HTTP answer from what a server writes first. */

/** `HTTP/1.1 200` */
const LINE_START = 12;

/** @param written a chunk of a socket. Undefined: it does not begin an answer */
export function statusOfHead(written: unknown): number | undefined {
  const start =
    written instanceof Uint8Array ? String.fromCharCode(...written.subarray(0, LINE_START)) : written;
  return typeof start === 'string' ? numberIn(/^HTTP\/1\.\d (\d{3})/.exec(start)) : undefined;
}

/** @param block the headers of HTTP/2, as Node passes them to its binding */
export function statusOfBlock(block: string): number | undefined {
  return numberIn(/^:status\D(\d{3})/.exec(block));
}

function numberIn(match: RegExpExecArray | null): number | undefined {
  return match === null ? undefined : Number(match[1]);
}
