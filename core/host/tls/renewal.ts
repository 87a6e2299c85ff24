/** Keeps the credentials of a process up to date with its files, and warns before they expire. */
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { HostError } from '../host-error.ts';
import type { Log } from '../log-to.ts';
import { badTls, credentialsOf, flawOf, issuersOf, readTexts } from './credentials.ts';
import type { Credentials, TlsFiles, TlsTexts } from './credentials.ts';
import type { Wanted } from './identity.ts';
import { endOf, endsSoon, showTime } from './validity.ts';

const warnAgainMs = 24 * 3_600_000;

/** The clients of one process mostly have the same files, so they share a read for this long. */
const sharedMs = 500;
const reads = new Map<string, Promise<string>>();

function readShared(path: string): Promise<string> {
  const forget = (): unknown => setTimeout(() => reads.delete(path), sharedMs).unref();
  const read = reads.get(path) ?? readFile(path, 'utf8').finally(forget);
  reads.set(path, read);
  return read;
}

export class Renewal {
  current: Credentials;
  readonly #files: TlsFiles;
  readonly #wanted: Wanted;
  readonly #log: Log;
  #inUse: TlsTexts;
  /** The files at the last look. */
  #seen: TlsTexts | null;
  #lastComplaint = '';
  /** When each warning was given last. */
  readonly #warned = new Map<string, number>();

  /** @throws HostError `BAD_TLS` */
  constructor(files: TlsFiles, wanted: Wanted, log: Log) {
    this.#files = files;
    this.#wanted = wanted;
    this.#log = log;
    this.#inUse = this.#seen = readTexts(files);
    this.current = credentialsOf(files, this.#inUse);
    // A client tries anyway: the replica decides, and tells both the client and its own operator.
    const flaw = wanted.role === 'replica' ? flawOf(files, this.current, wanted, Date.now()) : null;
    if (flaw !== null) throw badTls(flaw);
  }

  /** Takes new files once two looks in a row found the same, because three files never change at once. */
  async look(): Promise<void> {
    const texts = await this.#read();
    const isSteady = isDeepStrictEqual(texts, this.#seen);
    this.#seen = texts;
    if (isDeepStrictEqual(texts, this.#inUse)) this.#lastComplaint = '';
    else if (isSteady) this.#renew(texts);
    this.warn();
  }

  async #read(): Promise<TlsTexts | null> {
    const read = (file: keyof TlsFiles): Promise<string> => readShared(this.#files[file]);
    try {
      return { ca: await read('ca'), cert: await read('cert'), key: await read('key') };
    } catch {
      return null;
    }
  }

  /** @param found `null` if a file could not be read; another try tells why */
  #renew(found: TlsTexts | null): void {
    try {
      const texts = found ?? readTexts(this.#files);
      const next = credentialsOf(this.#files, texts);
      const flaw = flawOf(this.#files, next, this.#wanted, Date.now());
      if (flaw !== null) throw badTls(flaw);
      this.current = next;
      this.#inUse = texts;
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      if (error.what !== this.#lastComplaint)
        this.#log('warn', `the old TLS files stay in use: ${error.what}`);
      this.#lastComplaint = error.what;
      return;
    }
    this.#log(
      'info',
      `new TLS files are in use; the certificate is valid until ${showTime(endOf(this.current.own))}`,
    );
  }

  /** Logs the certificates that expire soon. */
  warn(): void {
    const now = Date.now();
    const { own, intermediates, authorities } = this.current;
    if (![own, ...intermediates, ...authorities].some((one) => endsSoon(one, now))) return;
    const longest = issuersOf(this.current).sort((a, b) => endOf(b) - endOf(a));
    const needed = [
      { name: `the certificate in ${this.#files.cert}`, one: own },
      ...intermediates.map((one) => ({ name: `an authority in ${this.#files.cert}`, one })),
      ...longest.slice(0, 1).map((one) => ({ name: `the authority in ${this.#files.ca}`, one })),
    ];
    for (const { name, one } of needed.filter(({ one }) => endsSoon(one, now))) {
      const line = `${name} ${now > endOf(one) ? 'expired' : 'expires'} at ${showTime(endOf(one))}: renew it`;
      if (now - (this.#warned.get(line) ?? -Infinity) < warnAgainMs) continue;
      this.#warned.set(line, now);
      this.#log('warn', line);
    }
  }
}
