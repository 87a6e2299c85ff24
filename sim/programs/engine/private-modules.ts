/** Private modules and members of a guest's own instance of Node's library. */
import type { Guest, Library } from '../program/guest.ts';
import type { AnyFunction } from '../program/intercept.ts';
import { sourceOf } from './own-modules.ts';

/** The ids of private modules that other folders replace, or change after they have loaded. */
export const privateIds = {
  blob: 'internal/blob',
  dnsPromises: 'internal/dns/promises',
  freeList: 'internal/freelist',
  fsPromises: 'internal/fs/promises',
  observers: 'internal/perf/observe',
  options: 'internal/options',
  timers: 'internal/timers',
  url: 'internal/url',
  util: 'internal/util',
  get httpAgent(): string {
    return sourceOf('_http_agent');
  },
  get httpClient(): string {
    return sourceOf('_http_client');
  },
  get httpCommon(): string {
    return sourceOf('_http_common');
  },
  get httpIncoming(): string {
    return sourceOf('_http_incoming');
  },
  get httpOutgoing(): string {
    return sourceOf('_http_outgoing');
  },
  get httpServer(): string {
    return sourceOf('_http_server');
  },
} as const;

export function clusterModule(guest: Guest, isWorker: boolean): object {
  return guest.library(`internal/cluster/${isWorker ? 'child' : 'primary'}`);
}

/** The exports of one of the modules behind `node:crypto`: `random`, `scrypt` … */
export function cryptoModule(library: Library, name: string): Record<string, AnyFunction> {
  return library(`internal/crypto/${name}`) as Record<string, AnyFunction>;
}

/** The exports of one of the modules behind `node:perf_hooks`: `observe`, `timerify` … */
export function performanceModule(guest: Guest, name: string): object {
  return guest.library(`internal/perf/${name}`);
}

/** A function of `node:util` that has a module of its own: `debounce`, `throttle`. */
export function utilFunction(guest: Guest, name: string): AnyFunction {
  return guest.library(`internal/util/${name}`) as AnyFunction;
}

export function httpParserOf(guest: Guest): { readonly methods: string[]; readonly HTTPParser: unknown } {
  return guest.library('_http_common') as ReturnType<typeof httpParserOf>;
}

/** Connects a child process with its parent, as Node does at its start. */
export function setUpChild(guest: Guest, fd: number, mode: string): void {
  (guest.library('child_process') as { _forkChild(fd: number, mode: string): void })._forkChild(fd, mode);
}

export function setUpClusterWorker(guest: Guest): void {
  (guest.builtin('cluster') as { _setupWorker(): void })._setupWorker();
}
