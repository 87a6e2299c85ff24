/** The current stack as plain data. V8's call sites would keep the program's objects alive. */
import { currentSites } from '../engine/stack-sites.ts';
import { runAs } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { frameAt } from '../trace/lines.ts';

/** A line of a program or of one of its packages. */
export interface CodeLine {
  /** The same on every machine: `rpc.ts:26`, `pg-pool/index.js:39`. */
  readonly place: string;
  /** The name of the line's function; empty: it has none. */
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
  for (const site of currentSites(FRAMES, top)) {
    if (isInWorld && !site.isAsync()) continue;
    const file = site.getFileName() ?? '';
    const name = site.getFunctionName() ?? '';
    const line = codeLine(guest, file, site.getLineNumber() ?? 0, name);
    if (line !== null) {
      isCalled ||= !site.isAsync();
      if (lines.push(line) === LINES_MAX) break;
    } else if (name === runAs.name) isInWorld = true;
    else if (lines.length === 0 && !HOOKS.test(file)) (file === '' ? builtins : ofNode).push(name);
  }
  return { lines, builtins, ofNode, isCalled };
}

/** Null: the file is Node's or the simulator's. */
export function codeLine(guest: Guest, file: string, line: number, name: string): CodeLine | null {
  const frame = frameAt(guest, file, line);
  return frame && { place: frame.line, name, isOwn: frame.owner === '' };
}
