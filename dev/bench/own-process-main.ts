/**
 * Entry of a process that measures: calls `measure` of the file that its first argument names, and sends the
 * result.
 */
import { pathToFileURL } from 'node:url';
import { tuneEngine } from '../../scenarios/engine/campaign/engine.ts';
import { built } from './own-process.ts';
import type { ProcessMessage } from './own-process.ts';
import { Interrupted } from './section.ts';

const [file, input] = process.argv.slice(2) as [string, string];
const stop = new AbortController();
const onProgress = (text: string): void =>
  void process.send!({ type: 'progress', text } satisfies ProcessMessage);
const end = (message: ProcessMessage): void => void process.send!(message, () => process.disconnect?.());
process.on('message', () => stop.abort());
// The benchmark has the result, or it has ended.
process.on('disconnect', () => process.exit());
// Campaigns set the same flags.
tuneEngine();
try {
  const { measure } = (await import(pathToFileURL(built(file)).href)) as {
    measure: (input: object) => unknown;
  };
  const result = await measure({ ...(JSON.parse(input) as object), stop: stop.signal, onProgress });
  end({ type: 'result', result });
} catch (error) {
  if (error instanceof Interrupted) end({ type: 'interrupted' });
  else end({ type: 'failed', error: error instanceof Error ? error : new Error(String(error)) });
}
