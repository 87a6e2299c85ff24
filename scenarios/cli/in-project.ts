/**
 * Runs a command in the folder of the project, also if the user gave it in a subfolder. Results, repros and
 * known findings name files from that folder, so they are the same wherever the command was given.
 */
import { existsSync, statSync } from 'node:fs';
import { isAbsolute, relative, resolve } from 'node:path';
import { slashed } from '../../sim/platform/real-paths.ts';
import { Outlet } from '../engine/output/outlet.ts';
import { projectFolder } from '../engine/project/project-folder.ts';
import type { ArgumentsOf, CommandName } from './commands.ts';

/** Turns a value that the user gave in the current folder into one that means the same in the project's. */
type Move = (value: string, project: string) => string;

const written: Move = (path, project) =>
  path === '' || isAbsolute(path) ? path : slashed(relative(project, resolve(path))) || '.';
/** A path that leads nowhere from here stays, because printed commands name files from the project. */
const read: Move = (path, project) => (existsSync(path) ? written(path, project) : path);
/** The name of a scenario may also be that of a folder. */
const fileOrName: Move = (what, project) =>
  existsSync(what) && statSync(what).isFile() ? written(what, project) : what;
/** `vitest=FILE`, or a format alone. */
const formatAndFile: Move = (value, project) => value.replace(/(?<==).+/s, (path) => written(path, project));

/** The commands that work on a project, with those of their options that take paths. */
const pathOptions: { readonly [C in CommandName]?: { readonly [O in keyof ArgumentsOf<C>]?: Move } } = {
  run: { scenario: read, out: written },
  replay: {
    what: fileOrName,
    scenario: read,
    out: written,
    report: written,
    history: written,
    export: formatAndFile,
  },
  shrink: { repro: read, scenario: read, out: written, emit: formatAndFile },
  show: { out: read, emit: formatAndFile },
  accept: { out: read },
  list: { scenario: read },
  report: { from: read, out: written },
  diff: { a: read, b: read },
  explore: { scenario: read, out: written },
};

/** @param work gets the arguments with their paths adapted, and returns the exit code */
export async function inProject(
  command: CommandName,
  args: { readonly [option: string]: unknown },
  work: (args: object) => Promise<number>,
): Promise<number> {
  const options = pathOptions[command];
  if (options === undefined) return work(args);
  const start = process.cwd();
  const project = projectFolder();
  if (project === start) return work(args);
  const moved = { ...args };
  for (const [option, move] of Object.entries<Move>(options)) {
    const given = args[option];
    if (typeof given === 'string') moved[option] = move(given, project);
    else if (Array.isArray(given)) moved[option] = given.map((one: string) => move(one, project));
  }
  new Outlet(false, true).say([`Your project is in ${slashed(project)}. The paths below start there.`]);
  process.chdir(project);
  try {
    return await work(moved);
  } finally {
    process.chdir(start);
  }
}
