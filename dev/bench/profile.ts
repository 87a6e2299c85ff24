/** Measures which functions or parts of the code take most time, with V8's sampling profiler. */
import { Session } from 'node:inspector';
import type { Profiler } from 'node:inspector';
import { packageUrl } from '../../scenarios/engine/input/own-files.ts';
import { sourcePlace } from '../../scenarios/engine/input/source-place.ts';

const SAMPLE_US = 250;

export interface Entry {
  /** `name file:line`, or `(garbage collector)`. */
  readonly where: string;
  /** Share of all samples, 0 … 1, without the functions that it calls. */
  readonly share: number;
}

/** Runs `work` under the profiler. @returns the functions with the most time, in descending order */
export function profileOf(work: () => void, entries: number): Entry[] {
  const shares = sharesOf(work, (name, url, line) => {
    const known = name === '' ? '(anonymous)' : name;
    return url === '' ? known : `${known} ${url.replace(packageUrl, '')}:${line}`;
  });
  return [...shares]
    .sort((a, b) => b[1] - a[1])
    .slice(0, entries)
    .map(([where, share]) => ({ where, share }));
}

/** The function that starts and stops the profiler. Its own samples do not count. */
const OWN = 'dispatch';

/**
 * Runs `work` under the profiler, and returns the share of each part of the code.
 * @param partOf returns the part of a function by its name and the place of its source; `null`: none. A
 *   sample counts for the innermost function on the stack that has a part. Garbage collection is a function
 *   without a file, `(garbage collector)`
 * @returns share of all samples by part, 0 … 1, without functions that have no part
 */
export function sharesOf(
  work: () => void,
  partOf: (name: string, url: string, line: number) => string | null,
): Map<string, number> {
  const { nodes, samples = [], timeDeltas = [] } = profiled(work);
  const parents = new Map<number, number>();
  const parts = new Map<number, string | null>();
  const own = new Set<number>();
  for (const { id, children = [], callFrame } of nodes) {
    const { functionName: name, lineNumber, columnNumber } = callFrame;
    for (const child of children) parents.set(child, id);
    if (name === OWN && callFrame.url === '') own.add(id);
    // The profiler counts lines from 0.
    const { url, line } = sourcePlace(callFrame.url, lineNumber + 1, columnNumber + 1);
    parts.set(id, partOf(name, url, line));
  }
  const times = new Map<string, number>();
  let total = 0;
  samples.forEach((leaf, i) => {
    if (own.has(leaf)) return;
    const time = timeDeltas[i] ?? 0;
    total += time;
    let id: number | undefined = leaf;
    while (id !== undefined && (parts.get(id) ?? null) === null) id = parents.get(id);
    const part = id === undefined ? null : parts.get(id)!;
    if (part !== null) times.set(part, (times.get(part) ?? 0) + time);
  });
  return new Map([...times].map(([part, time]) => [part, time / total]));
}

function profiled(work: () => void): Profiler.Profile {
  const session = new Session();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US });
  session.post('Profiler.start');
  work();
  let profile: Profiler.Profile = { nodes: [], startTime: 0, endTime: 0 };
  session.post('Profiler.stop', (error, stopped) => {
    if (error !== null) throw error;
    ({ profile } = stopped);
  });
  session.disconnect();
  return profile;
}
