/** Chooses the lines of packages that steps name. */
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { Line } from './line.ts';

/**
 * A helper that several lines call says little about one request. So each request gets its innermost line
 * that has only one caller in the run.
 */
export function withTellingLines(requests: readonly Request[]): readonly Request[] {
  const callersOf = new Map<string, Set<string>>();
  for (const request of requests) {
    const lines = linesOf(request);
    for (const [i, line] of lines.entries())
      callersOf.set(line, (callersOf.get(line) ?? new Set()).add(lines[i + 1] ?? request.place));
  }
  return requests.map((request) => {
    const within = linesOf(request).find((line) => callersOf.get(line)!.size === 1);
    return within === undefined || within === request.within ? request : { ...request, within };
  });
}

function linesOf({ within, callers = [] }: Request): readonly string[] {
  return within === undefined ? [] : [within, ...callers];
}

/**
 * Most requests leave a package at the same line, and have the same wrapper. Each is worth naming once,
 * unless the step has no other line.
 */
export function withNewLines<T extends Line>(step: T, earlier: readonly Line[]): T {
  const { within, wrapper, ...rest } = step;
  const isKnown =
    step.request !== undefined && step.place !== undefined && earlier.some((one) => one.within === within);
  return {
    ...(rest as T),
    ...(within !== undefined && !isKnown && { within }),
    ...(wrapper !== undefined && !earlier.some((one) => one.wrapper === wrapper) && { wrapper }),
  };
}
