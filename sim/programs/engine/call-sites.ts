/**
 * Call sites for programs that set `Error.prepareStackTrace`, as `depd` and `callsites` do. They name the
 * paths that programs see.
 */
import { isAbsolute } from 'node:path';
import { slashed } from '../../platform/real-paths.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import type { Project } from '../checkout/project.ts';
import { currentGuest } from '../program/current.ts';
import { internals } from './internals.ts';

type Site = NodeJS.CallSite;
type Format = (global: unknown, error: Error, sites: readonly Site[]) => unknown;

/** To a program, this package is a part of Node. */
const OWN_FILE = 'node:internal/stormglass';
/** The functions of a site whose result contains the path of its file. */
const withPath = ['getFileName', 'getScriptNameOrSourceURL', 'toString'];

class CallSite {
  readonly #real: Site;
  readonly #project: Project;

  constructor(real: Site, project: Project) {
    this.#real = real;
    this.#project = project;
  }

  static realOf(site: Site): Site {
    return #real in site ? site.#real : site;
  }

  /** Versions of V8 have different functions. Packages copy them from the prototype. */
  static learnFrom(site: Site): void {
    for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(site))) {
      if (name === 'constructor') continue;
      const value = function (this: CallSite): unknown {
        return this.#answer(name);
      };
      Object.defineProperty(CallSite.prototype, name, { value });
    }
  }

  #answer(name: string): unknown {
    const answer = (this.#real[name as keyof Site] as () => unknown)();
    if (typeof answer !== 'string') return answer;
    if (name === 'getEvalOrigin') return this.#project.shownIn(answer);
    if (!withPath.includes(name)) return answer;
    const file = this.#real.getFileName();
    if (file == null) return this.#project.shownIn(answer);
    if (isOwnCode(file)) return answer.replace(file, OWN_FILE);
    return isAbsolute(file) ? answer.replace(file, () => this.#project.mounts.shown(slashed(file))) : answer;
  }
}

/** The site as V8 has made it. */
export function realSite(site: Site): Site {
  return CallSite.realOf(site);
}

/** Call it once, between events. */
export function interceptCallSites(): void {
  const { require, internalBinding } = internals();
  const { prepareStackTraceCallback: format, overrideStackTrace: ofNode } = require('internal/errors') as {
    readonly prepareStackTraceCallback: Format;
    /** Errors whose sites Node reads itself, as `assert` does to find the text of a call. */
    readonly overrideStackTrace: WeakMap<Error, unknown>;
  };
  const setFormat = internalBinding('errors')['setPrepareStackTraceCallback'] as (format: Format) => void;
  setFormat((global, error, sites) => {
    const project = currentGuest()?.machine.project;
    if (project === undefined || sites.length === 0 || ofNode.has(error)) return format(global, error, sites);
    if (!('getFileName' in CallSite.prototype)) CallSite.learnFrom(sites[0]!);
    const own = sites.map((site) => new CallSite(site, project) as unknown as Site);
    return format(global, error, own);
  });
}
