/** Finds the function of a program that takes a large share of a seed's time, with V8's sampling profiler. */
import { Session, type Profiler, type Runtime } from 'node:inspector';
import type { BusiestFunction } from '../../../reports/result/tally.ts';
import { isLoaded, isOwnCode } from '../../../sim/programs/index.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { busyMsSoFar } from '../runtime/long-computations.ts';
import { usersFile } from '../../engine/run/where-busy.ts';

/** The profiler slows a run by a tenth. So it starts only when long callbacks have taken this much. */
const BUSY_LEAST = { ms: 2_000, share: 1 / 4 };
const INTERVAL_US = 20_000;
const SAMPLES_LEAST = 100;
const SHARE_LEAST = 1 / 3;

export class Sampler {
  readonly #busyBefore = busyMsSoFar();
  /** The set-up does not count. */
  #quietAt = performance.now();
  #session: Session | null = null;

  /** Call it now and then, between two events. */
  look(): void {
    // On Windows, V8 spins between two samples.
    if (this.#session !== null || process.platform === 'win32') return;
    const busyMs = busyMsSoFar() - this.#busyBefore;
    if (busyMs === 0) this.#quietAt = performance.now();
    if (busyMs < Math.max(BUSY_LEAST.ms, BUSY_LEAST.share * (performance.now() - this.#quietAt))) return;
    this.#session = new Session();
    this.#session.connect();
    this.#session.post('Profiler.enable');
    this.#session.post('Profiler.setSamplingInterval', { interval: INTERVAL_US });
    this.#session.post('Profiler.start');
  }

  end(): BusiestFunction | undefined {
    let busiest: BusiestFunction | undefined;
    // A session of the same thread answers at once.
    this.#session?.post('Profiler.stop', (error, answer) => {
      if (error === null) busiest = busiestIn(answer.profile.nodes, programFileOf);
    });
    this.#session?.disconnect();
    return busiest;
  }
}

function programFileOf(url: string): string | null {
  const file = usersFile(url);
  return file !== null && isLoaded(file) && !isOwnCode(file) ? shownPath(file) : null;
}

type Named = Omit<BusiestFunction, 'percent'>;

/**
 * A sample counts for the innermost function of the application. If a package runs without such a caller, it
 * counts for the package's innermost function.
 * @forTests
 * @param nodes the tree of calls, with its root first @param fileOf null: no program has loaded that script
 */
export function busiestIn(
  nodes: readonly Profiler.ProfileNode[],
  fileOf: (url: string) => string | null,
): BusiestFunction | undefined {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const samples = new Map<string, { readonly owner: Named; count: number }>();
  let all = 0;
  const queue: { node: Profiler.ProfileNode | undefined; outer: Owner }[] = [{ node: nodes[0], outer: null }];
  for (const { node, outer } of queue) {
    if (node === undefined) continue;
    const { callFrame, hitCount = 0, children = [] } = node;
    const owner = ownerOf(callFrame, fileOf(callFrame.url), outer);
    for (const id of children) queue.push({ node: byId.get(id), outer: owner });
    all += hitCount;
    if (owner === null) continue;
    const key = `${owner.name} ${owner.place}`;
    samples.set(key, { owner, count: (samples.get(key)?.count ?? 0) + hitCount });
  }
  const [most] = [...samples.values()].sort((a, b) => b.count - a.count);
  if (most === undefined || all < SAMPLES_LEAST || most.count < SHARE_LEAST * all) return undefined;
  return { name: most.owner.name, place: most.owner.place, percent: Math.round((100 * most.count) / all) };
}

type Owner = (Named & { readonly ownsPackages: boolean }) | null;

function ownerOf(
  { functionName, lineNumber, url }: Runtime.CallFrame,
  file: string | null,
  outer: Owner,
): Owner {
  // The simulator stands between a file and those that it loads.
  if (file === null) return url === '' ? outer : outer && { ...outer, ownsPackages: false };
  const isPackage = /(^|\/)node_modules\//.test(file);
  if (isPackage && outer?.ownsPackages === true) return outer;
  return { name: functionName, place: `${file}:${lineNumber + 1}`, ownsPackages: !isPackage };
}
