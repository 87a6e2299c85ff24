/** Finds where a process threw an error, so that a violation points to a line. */
import { fileURLToPath } from 'node:url';
import { isError } from '../../../core/text/realms.ts';
import type { ThrownError } from '../../../properties/property.ts';
import { valuesOf } from '../../../core/text/errors.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { packageUrl } from '../input/own-files.ts';
import { inSource } from '../input/source-place.ts';

/** Most frames shown, the innermost ones. */
const framesMax = 4;
const ownFolder = slashed(fileURLToPath(packageUrl));
/** The world calls the process, so its frames and all outer ones are skipped. */
const isWorld = (line: string): boolean => /^(dist(-test)?\/)?sim\//.test(line.split(ownFolder)[1] ?? '');

const isOwnSource = (line: string): boolean =>
  /^(dist(-test)?|core|sim|properties|scenarios)\/(?!.*\.test\.)/.test(line.split(ownFolder)[1] ?? '');

/** The innermost frames of an error, without those of Node and the world: `at start (/home/me/kv.ts:4:9)`. */
export function whereThrown(error: unknown): readonly string[] {
  if (!isError(error) || error.stack === undefined) return [];
  const frames = error.stack.split('\n').map((line) => withPath(inSource(line.trim())));
  // The error may come from a port, so the innermost frames may belong to the world.
  const from = frames.findIndex((line) => line.startsWith('at ') && !isWorld(line));
  const calledAt = frames.findIndex((line, i) => i > from && isWorld(line));
  return frames
    .slice(Math.max(0, from), calledAt < 0 ? frames.length : calledAt)
    .filter((line) => line.startsWith('at ') && !line.includes('node:'))
    .slice(0, framesMax);
}

/** A frame names its file by a URL or by a path of the system. */
function withPath(line: string): string {
  if (!line.startsWith('at ')) return line;
  return slashed(line.replace(/file:\/\/\S*?(?=:\d+(?::\d+)?(?:\)|$))/g, (url) => pathOf(url)));
}

function pathOf(url: string): string {
  try {
    return fileURLToPath(url);
  } catch {
    // A program has written this frame, with a URL of Linux.
    return url;
  }
}

/** Describes an error that ended a process, for `process-alive`. */
export function describeThrown(error: unknown): ThrownError {
  const frames = whereThrown(error);
  const { advice = [] } = (error ?? {}) as { readonly advice?: readonly string[] };
  return { place: frames.map(lineOf)[0], details: [...frames, ...advice], about: valuesOf(error) };
}

/** The innermost line of an error that belongs neither to Stormglass nor to a package: `stock.ts:3`. */
export function usersLineIn(error: unknown): string | undefined {
  const isUsers = (frame: string): boolean =>
    /^at .*\/.*:\d/.test(frame) && !/node:|\/node_modules\//.test(frame) && !isOwnSource(frame);
  const frames = isError(error) ? (error.stack?.split('\n') ?? []) : [];
  const frame = frames.map((line) => withPath(inSource(line.trim()))).find(isUsers);
  return frame === undefined ? undefined : lineOf(frame);
}

/** File name and line of a frame: `stock.ts:3`. A frame of the installed package has no line. */
function lineOf(frame: string): string {
  const [file = '', line] = frame.slice(frame.lastIndexOf('/') + 1).split(':');
  const name = file.slice(file.lastIndexOf(' ') + 1);
  return line === undefined ? name.replace(/\)$/, '') : `${name}:${Number.parseInt(line, 10)}`;
}
