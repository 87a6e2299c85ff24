/** The current stack as plain data. V8's call sites would keep the program's objects alive. */
import { isAbsolute } from 'node:path';
import { restIn, slashed } from '../../platform/real-paths.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { realSite } from '../engine/call-sites.ts';
import { runAs } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

/** A line of a program or of one of its packages. */
export interface CodeLine {
  /** The same on every machine: `rpc.ts:26`, `pg-pool/index.js:39`. */
  readonly place: string;
  /** Of its function; empty: it has none. */
  readonly name: string;
  readonly isOwn: boolean;
}

export interface Stack {
  /** The lines of the program and its packages, the innermost first. Those that await follow the callers. */
  readonly lines: readonly CodeLine[];
  /** The functions of JavaScript itself that run above the first line: `Promise`, `race`. */
  readonly builtins: readonly string[];
  /** The functions of Node and of the simulator above the first line, the innermost first. */
  readonly ofNode: readonly string[];
  /** False if all its lines only await. */
  readonly isCalled: boolean;
}

/** V8 adds the functions that await after all frames of the world. */
const FRAMES = 80;
const LINES_MAX = 12;
const HOOKS = /^node:(internal\/(promise_hooks|async_hooks)|async_hooks)$/;

/** @param top this function and all that it has called are left out */
export function stackBelow(top: (...args: never[]) => unknown, guest: Guest): Stack {
  const lines: CodeLine[] = [];
  const builtins: string[] = [];
  const ofNode: string[] = [];
  let [isCalled, isInWorld] = [false, false];
  for (const wrapped of sitesBelow(top)) {
    const site = realSite(wrapped);
    if (isInWorld && !site.isAsync()) continue;
    const file = site.getFileName() ?? '';
    const name = site.getFunctionName() ?? '';
    if (isProgramFile(file)) {
      isCalled ||= !site.isAsync();
      if (lines.push(codeLine(guest, file, site.getLineNumber() ?? 0, name)) === LINES_MAX) break;
    } else if (name === runAs.name) isInWorld = true;
    else if (lines.length === 0 && !HOOKS.test(file)) (file === '' ? builtins : ofNode).push(name);
  }
  return { lines, builtins, ofNode, isCalled };
}

function sitesBelow(top: (...args: never[]) => unknown): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = (_, sites) => sites;
  Error.stackTraceLimit = FRAMES;
  try {
    const holder: { stack?: unknown } = {};
    Error.captureStackTrace(holder, top);
    // While V8 formats another stack, it returns text.
    return Array.isArray(holder.stack) ? (holder.stack as NodeJS.CallSite[]) : [];
  } finally {
    Error.prepareStackTrace = prepareStackTrace!;
    Error.stackTraceLimit = stackTraceLimit;
  }
}

export function isProgramFile(file: string): boolean {
  return isAbsolute(file) && !isOwnCode(file);
}

const PACKAGES = '/node_modules/';

/** @param file a real path */
export function codeLine({ machine: { project } }: Guest, file: string, line: number, name: string): CodeLine {
  const path = slashed(file);
  const inProject = restIn(path, project.real);
  // The project itself may lie in a folder of packages.
  const at = (inProject ?? path).lastIndexOf(PACKAGES);
  const shown =
    at >= 0
      ? (inProject ?? path).slice(at + PACKAGES.length)
      : (inProject?.slice(1) ?? project.mounts.shown(path));
  return { place: `${shown}:${line}`, name, isOwn: at < 0 };
}
