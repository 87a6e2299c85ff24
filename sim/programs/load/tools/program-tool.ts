/**
 * Finds the tool that would compile the TypeScript of the running program. Two services of one project may
 * have different ones, for example by `TS_NODE_PROJECT`. So what a thread keeps about a TypeScript file is
 * kept for each tool.
 */
import { dirname } from 'node:path';
import { slashed } from '../../../platform/real-paths.ts';
import { isOwnCode } from '../../checkout/own-code.ts';
import { packageOf } from '../../checkout/packages.ts';
import type { Project } from '../../checkout/project.ts';
import { currentGuest } from '../../program/current.ts';
import type { Program } from '../../program/program.ts';
import { toolInScripts, toolOfCommand } from './commands.ts';
import type { Tool } from './settings.ts';

interface ProgramTool {
  /** Null: neither the program's variables nor the scripts of its package show one. */
  readonly tool: Tool | null;
  /** The same text for the same tool with the same flags. */
  readonly key: string;
}

const NONE: ProgramTool = { tool: null, key: '' };
const VARIABLE = /^(TS_NODE_\w+|TSX_TSCONFIG_PATH|BABEL_ENV|NODE_ENV)$/;
const PATH_VARIABLE = /^(TS_NODE_(PROJECT|CWD|DIR)|TSX_TSCONFIG_PATH)$/;

const byProgram = new WeakMap<Program, ProgramTool>();
/** Each run has new programs with the same settings. */
const bySettings = new Map<string, ProgramTool>();

/** Between events there is no program, and so no tool. */
export function currentTool(): ProgramTool {
  const guest = currentGuest();
  return guest === null ? NONE : toolOf(guest.program, guest.machine.project);
}

export function toolOf(program: Program, project: Project): ProgramTool {
  const known = byProgram.get(program);
  if (known !== undefined) return known;
  const variables = Object.entries(program.env)
    .filter(([name]) => VARIABLE.test(name))
    .map(([name, value]) => [name, PATH_VARIABLE.test(name) ? realPathOf(value, project) : value] as const);
  const settings = JSON.stringify([program.entry, project.real, variables]);
  let found = bySettings.get(settings);
  if (found === undefined) {
    const tool = findTool(program.entry, project.real, Object.fromEntries(variables));
    found = tool === null ? NONE : { tool, key: JSON.stringify(tool) };
    bySettings.set(settings, found);
  }
  byProgram.set(program, found);
  return found;
}

function findTool(entry: string, folder: string, env: Program['env']): Tool | null {
  const isOfProject = !entry.includes('/node_modules/') && !isOwnCode(entry);
  const ofScripts = toolAbove(isOfProject ? entry : `${folder}/package.json`, entry, env);
  const hasVariables = Object.keys(env).some((name) => name.startsWith('TS_NODE_'));
  const name = 'TSX_TSCONFIG_PATH' in env ? 'tsx' : hasVariables ? 'ts-node' : undefined;
  return name === undefined || name === ofScripts?.name ? ofScripts : toolOfCommand(name, [], folder, env);
}

/** A member of a workspace may leave its scripts to the workspace. */
function toolAbove(file: string, entry: string, env: Program['env']): Tool | null {
  const own = packageOf(file);
  if (own === null) return null;
  const tool = toolInScripts(own.folder, own.manifest, slashed(entry), env);
  return tool ?? (own.folder === dirname(own.folder) ? null : toolAbove(own.folder, entry, env));
}

/** A program sees its project in `/app`. */
function realPathOf(path: string, { mounts }: Project): string {
  return path.startsWith('/') ? (mounts.places(path).at(-1) ?? path) : path;
}
