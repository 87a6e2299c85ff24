/** Finds the `tsconfig.json` of a file. */
import type { TsConfigResult } from 'get-tsconfig';
import { createFilesMatcher, getTsconfig, parseTsconfig } from 'get-tsconfig';
import { dirname, resolve } from 'node:path';
import { slashed } from '../../../platform/real-paths.ts';
import type { Tool } from './settings.ts';

const parsedFiles = new Map<string, string>();
const byFolder = new Map<string, TsConfigResult | null>();
const projects = new Map<string, TsConfigResult | null>();

/** The project that the tool is given, if it is meant for this file, and otherwise the nearest one. */
export function configFor(file: string, tool: Tool | null): TsConfigResult | null {
  if (tool?.project === null) return null;
  const nearest = nearestConfigOf(file);
  if (tool?.project === undefined) return nearest;
  if (!projects.has(tool.project)) projects.set(tool.project, configAt(tool.project));
  const given = projects.get(tool.project);
  if (given == null) return nearest;
  // A runner ignores `include`. But a folder with a `tsconfig.json` of its own may have its own build.
  const isInFolder = nearest === null || !dirname(nearest.path).startsWith(`${dirname(given.path)}/`);
  const applies = (tool.name !== 'tsc' && isInFolder) || createFilesMatcher(given)(file) !== undefined;
  return applies ? given : nearest;
}

/** The nearest `tsconfig.json`, with all that it extends. */
export function configIn(folder: string): TsConfigResult | null {
  if (!byFolder.has(folder))
    byFolder.set(
      folder,
      unlessBroken(() => getTsconfig(folder, 'tsconfig.json', parsedFiles)),
    );
  return byFolder.get(folder) ?? null;
}

/** The nearest configuration may leave the file to one of its `references`, as in Nx. */
function nearestConfigOf(file: string): TsConfigResult | null {
  const nearest = configIn(dirname(file));
  if (nearest?.config.references === undefined) return nearest;
  const referenced = nearest.config.references.flatMap(({ path: given }) => {
    const path = slashed(
      resolve(dirname(nearest.path), given, given.endsWith('.json') ? '' : 'tsconfig.json'),
    );
    return configAt(path) ?? [];
  });
  return [nearest, ...referenced].find((one) => createFilesMatcher(one)(file) !== undefined) ?? nearest;
}

function configAt(path: string): TsConfigResult | null {
  return unlessBroken(() => ({ path, config: parseTsconfig(path, parsedFiles) }));
}

/** A configuration may extend a file that is not installed. Node does not need it. */
function unlessBroken(read: () => TsConfigResult | null): TsConfigResult | null {
  try {
    return read();
  } catch {
    return null;
  }
}
