/**
 * Measures in a new process. The engine optimizes code for what it has seen, so earlier work in the same
 * process would change figures severalfold. A new process also has a clean heap, its own flags of Node, and
 * only the code that it needs.
 */
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { Interrupted } from './section.ts';

/** Messages from the process; the last three end it. Any message to the process stops it. */
export type ProcessMessage =
  | { readonly type: 'progress'; readonly text: string }
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'interrupted' }
  | { readonly type: 'failed'; readonly error: Error };

export interface ProcessOptions {
  readonly nodeFlags?: readonly string[] | undefined;
  readonly stop: AbortSignal;
  readonly onProgress?: (text: string) => void;
}

/** Path of a built file of this folder, also if this code runs from source. */
export function built(file: string): string {
  return fileURLToPath(new URL('../../', import.meta.url)).replace(/(dist\/)?$/, `dist/dev/bench/${file}.js`);
}

/**
 * Calls the exported function `measure` of a file in a new process.
 * @param file path in this folder without extension
 * @param input its argument, as JSON; `stop` and `onProgress` are added
 * @throws Interrupted
 * @throws Error any error of the function
 */
export function measureInOwnProcess<T>(
  file: string,
  input: object,
  { nodeFlags = [], stop, onProgress }: ProcessOptions,
): Promise<T> {
  return new Promise((resolve, reject) => {
    // Detached, because Ctrl-C reaches all processes of a group, and this one has to clean up first.
    const child = fork(built('own-process-main'), [file, JSON.stringify(input)], {
      execArgv: [...process.execArgv, ...nodeFlags],
      detached: true,
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    const end = (): void => void (child.connected && child.send('stop'));
    stop.addEventListener('abort', end);
    if (stop.aborted) end();
    child.on('message', (message: ProcessMessage) => {
      if (message.type === 'progress') onProgress?.(message.text);
      else if (message.type === 'result') resolve(message.result as T);
      else reject(message.type === 'failed' ? message.error : new Interrupted());
    });
    child.on('error', reject);
    child.on('exit', (code, signal) => {
      stop.removeEventListener('abort', end);
      // Has no effect if the process has already sent its result.
      reject(new Error(`the process that measured ${file} ended with ${signal ?? `code ${code}`}.`));
    });
  });
}
