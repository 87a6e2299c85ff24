/**
 * Lets one worker make the baseline runs of a scenario, and hands them to the others. They would all make the
 * same runs, so a worker that gets none only loses time.
 */
import type { Part, Request } from './worker-messages.ts';
import type { AcquireWorker } from './worker-thread.ts';

/** Undefined: the first worker had nothing to share, or was lost. */
type Shared = Promise<Uint8Array | undefined>;

/** @param scenarios the names of those that may have a baseline */
export function sharingBaselines(acquire: AcquireWorker, scenarios: readonly string[]): AcquireWorker {
  const shared = new Map<string, Shared>();
  return () => {
    const worker = acquire();
    const served = new Set<string>();
    const askFirst = (request: Request & { type: 'run' }, watchdogMs: number) => {
      let share!: (baseline?: Uint8Array) => void;
      shared.set(request.ref.name, new Promise((resolve) => (share = resolve)));
      const onPart = (part: Part): void => void (part.type === 'baseline' && share(part.baseline));
      return worker.ask({ ...request, sharesBaseline: true }, watchdogMs, onPart).finally(share);
    };
    return {
      async ask(request, watchdogMs, onPart) {
        const isNew = (name: string): boolean => scenarios.includes(name) && !served.has(name);
        if ((request.type !== 'run' && request.type !== 'tell-seed') || !isNew(request.ref.name))
          return worker.ask(request, watchdogMs, onPart);
        served.add(request.ref.name);
        if (request.type === 'run' && !shared.has(request.ref.name)) return askFirst(request, watchdogMs);
        return worker.ask({ ...request, baseline: await shared.get(request.ref.name) }, watchdogMs, onPart);
      },
      stop: () => worker.stop(),
      release: () => worker.release(),
    };
  };
}
