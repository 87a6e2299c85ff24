/**
 * Finds the line at which a program looped that was stopped in this thread. A thread cannot debug itself, and
 * stopping the program loses its stack. But a seed always runs the same way, so the run is repeated under the
 * profiler.
 */
import { Session, type Profiler } from 'node:inspector';
import { usersFile } from '../../engine/run/where-busy.ts';

const SAMPLE_US = 5_000;

/**
 * @param again repeats the run, and is stopped again.
 * @returns `at spin (/home/me/shop.ts:6)`; null if the line cannot be found
 */
export function whereEndless(again: () => void): string | null {
  const session = new Session();
  let place: string | null = null;
  try {
    session.connect();
    session.post('Profiler.enable');
    session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US });
    // Coverage turns off inlining, which would hide the called functions.
    session.post('Profiler.startPreciseCoverage', { callCount: true });
    session.post('Profiler.start');
    try {
      again();
    } catch {
      // The run was stopped, as expected.
    }
    session.post('Profiler.stop', (error, { profile }) => {
      if (error === null) place = busiestPlace(profile);
    });
  } finally {
    session.disconnect();
  }
  return place;
}

/** The user's function that was on the stack most often. */
function busiestPlace({ nodes, samples = [] }: Profiler.Profile): string | null {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const callers = new Map(nodes.flatMap((node) => (node.children ?? []).map((child) => [child, node.id])));
  const times = new Map<Profiler.ProfileNode, number>();
  for (const sample of samples) {
    let id: number | undefined = sample;
    while (id !== undefined && usersFile(byId.get(id)!.callFrame.url) === null) id = callers.get(id);
    const node = id === undefined ? undefined : byId.get(id);
    if (node !== undefined) times.set(node, (times.get(node) ?? 0) + 1);
  }
  const [busiest] = [...times].sort(([, a], [, b]) => b - a);
  return busiest === undefined ? null : placeOf(busiest[0]);
}

function placeOf({ callFrame, positionTicks = [] }: Profiler.ProfileNode): string {
  const [most] = [...positionTicks].sort((a, b) => b.ticks - a.ticks);
  const name = callFrame.functionName === '' ? '<anonymous>' : callFrame.functionName;
  return `at ${name} (${usersFile(callFrame.url)}:${most?.line ?? callFrame.lineNumber + 1})`;
}
