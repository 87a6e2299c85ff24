/** Lets a search see what the application does: its own files get probes, and its packages are announced. */
import { ownWork } from '../../heartbeat.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { packageOf } from '../checkout/packages.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { contexts } from '../trace/tracing.ts';
import { isApplication } from './counted.ts';

/** The name under which a file gets `Watcher.probes`. */
export const PROBES = '$stormglassProbes';

export interface Watcher {
  readonly probes: object;
  /**
   * Adds uses of `PROBES` to the body of a module's function, and keeps the numbers of all lines. It is asked
   * once for each text. If it throws, the file runs as it is.
   */
  textOf(file: string, text: string, guest: Guest): string;
  /**
   * A module has run, and nobody has its exports yet.
   * @param name `express/lib/express.js` in a package, `node:http`, or else the real path
   * @returns the exports. Only those of CommonJS can be replaced
   */
  loaded(name: string, exports: unknown, guest: Guest): unknown;
  /** @returns what `JSON.parse` gives to the program */
  parsed(text: unknown, value: unknown): unknown;
  /** No code has caught this error. @returns true if the program goes on all the same */
  forgives(error: unknown): boolean;
}

let watcher: Watcher | null = null;

/** Calls `work`. The services that start meanwhile are watched. */
export function watchWith<T>(given: Watcher, work: () => T): T {
  const before = watcher;
  watcher = given;
  try {
    return work();
  } finally {
    watcher = before;
  }
}

export function isWatching(): boolean {
  return watcher !== null;
}

/** Whether the current callback follows from a timer that no request has set. Only traced runs know it. */
export function isWorkOfTimer(): boolean {
  const request = contexts.getStore()?.request;
  return request !== undefined && causeWithId(request).kind === 'timer';
}

function watchedGuest(file: string): Guest | null {
  const guest = currentGuest();
  return guest !== null && isApplication(guest, file) && !isOwnCode(file) ? guest : null;
}

type Make<Made> = (...globals: unknown[]) => Made;

/** @param compile its function takes the probes after the globals */
export function watchable<Made>(
  file: string,
  text: string,
  usual: Make<Made>,
  compile: (text: string) => Make<Made>,
): Make<Made> {
  const probed = new WeakMap<Watcher, Make<Made> | null>();
  return (...globals) => {
    const by = watcher;
    const guest = by === null ? null : watchedGuest(file);
    if (by === null || guest === null) return usual(...globals);
    const withProbes = (): Make<Made> | null => {
      try {
        return compile(by.textOf(file, text, guest));
      } catch {
        return null;
      }
    };
    if (!probed.has(by)) probed.set(by, ownWork(withProbes));
    const make = probed.get(by);
    return make == null ? usual(...globals) : make(...globals, by.probes);
  };
}

/** @param realOf gives the real path of the file, or `node:NAME`. @returns the exports to use */
export function announced(exports: unknown, realOf: () => string): unknown {
  if (watcher === null) return exports;
  const file = realOf();
  const guest = watchedGuest(file);
  return guest === null ? exports : watcher.loaded(nameOf(file), exports, guest);
}

/** The folder of a package may have another name: `"express4": "npm:express@4"`. */
function nameOf(file: string): string {
  const [, root, folder, rest] = /^(.*\/node_modules\/((?:@[^/]+\/)?[^/]+))(\/.*)$/.exec(file) ?? [];
  return root === undefined ? file : `${packageOf(`${root}/file`)?.manifest.name ?? folder}${rest}`;
}

export function isForgiven(guest: Guest, error: unknown): boolean {
  return watcher !== null && isApplication(guest, '') && watcher.forgives(error);
}

export function watchedParse<Parse extends (...given: never[]) => unknown>(parse: Parse): Parse {
  const by = watcher;
  if (by === null || watchedGuest('') === null) return parse;
  return ((...given) => by.parsed(given[0], parse(...given))) as Parse;
}
