/** Finds out which scenarios the catalogue and the user's files have, without running any. */
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';
import type { ScenarioDescription, Source } from '../project/scenario-ref.ts';
import { loadingFactor, unexpected } from './replies.ts';
import { WorkerLost, type AcquireWorker } from './worker-thread.ts';

/**
 * Describes the scenarios of some sources. A worker loads them, because it can be terminated if a file never
 * finishes loading.
 */
export async function describeSources(
  sources: readonly Source[],
  acquire: AcquireWorker,
  watchdogMs: number,
): Promise<readonly ScenarioDescription[]> {
  const worker = acquire();
  try {
    const reply = await worker.ask({ type: 'describe', sources }, watchdogMs * loadingFactor);
    if (reply.type !== 'described') throw unexpected(reply);
    // A user's files may share state, so a worker that loaded several must not run one of them.
    if (sources.filter(({ from }) => from === 'file').length <= 1) worker.release();
    else await worker.stop();
    return reply.scenarios;
  } catch (error) {
    await worker.stop();
    throw error instanceof WorkerLost ? endlessFile(sources, error) : error;
  }
}

function endlessFile(sources: readonly Source[], lost: WorkerLost): Error {
  const files = sources.flatMap((s) => (s.from === 'file' ? [shownPath(s.file)] : [])).join(', ');
  if (files === '') return new Error(`loading the catalogue: ${lost.message}`);
  const what =
    lost.reason === 'silent'
      ? 'never finished loading'
      : `ended its thread while it was loaded: ${lost.message}`;
  return new InputError(
    lost.reason === 'silent' ? 'SCENARIO_FILE_ENDLESS' : 'SCENARIO_FILE_THREW',
    `${files} ${what}.`,
    ['try: look for an endless loop at the top level of the file'],
  );
}
