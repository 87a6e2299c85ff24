/** Steps through the statements of programs and their packages with V8's debugger, in the same thread. */
import { type Debugger, Session, url as inspectorUrl } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { promiseHooks } from 'node:v8';
import { runInThisContext } from 'node:vm';
import { currentGuest, outside, runAs } from '../program/current.ts';
import { type CodeLine, codeLine, isProgramFile } from './frames.ts';

/** A statement that is about to run. */
export interface Statement {
  /** Its line, and then those of its callers. */
  readonly lines: readonly CodeLine[];
  /** Where the function of each of these lines begins. */
  readonly functions: readonly string[];
  /** Its function is about to return. */
  readonly isReturn: boolean;
}

/** A person's debugger would stop at each step, too. */
export function canStep(): boolean {
  return inspectorUrl() === undefined;
}

export class Stepper {
  readonly #session = new Session();
  /** The real paths of programs' files, by the ids of their scripts. */
  readonly #files = new Map<string, string>();
  /** The debugger skips the code of the simulator, so the first stop needs a script of its own. */
  readonly #pause = runInThisContext('() => { debugger; }', 'stormglass-stepper') as () => void;
  #stopHook: (() => void) | null = null;

  /** @param onStatement returns whether to go on */
  start(onStatement: (statement: Statement) => boolean): void {
    const session = this.#session;
    const skipped: string[] = [];
    let goesOn = true;
    session.connect();
    session.on('Debugger.scriptParsed', ({ params: { url, scriptId } }) => {
      const file = url.startsWith('file:') ? fileURLToPath(url) : url;
      if (isProgramFile(file)) this.#files.set(scriptId, file);
      else if (url !== 'stormglass-stepper') skipped.push(scriptId);
    });
    session.on('Debugger.paused', ({ params: { callFrames } }) => {
      const statement = this.#statementOf(callFrames);
      if (statement !== null) outside(() => void (goesOn &&= onStatement(statement)))();
      session.post(goesOn ? 'Debugger.stepInto' : 'Debugger.resume');
    });
    session.post('Debugger.enable');
    const positions = [{ lineNumber: 0, columnNumber: 0 }];
    for (const scriptId of skipped) session.post('Debugger.setBlackboxedRanges', { scriptId, positions });
    // At an `await`, V8 stops stepping until that function goes on.
    this.#stopHook = promiseHooks.onBefore(() => goesOn && this.#pause()) as () => void;
    this.#pause();
  }

  stop(): void {
    if (this.#stopHook === null) return;
    this.#stopHook();
    this.#stopHook = null;
    this.#session.disconnect();
  }

  #statementOf(frames: readonly Debugger.CallFrame[]): Statement | null {
    const guest = currentGuest();
    if (guest === null || !this.#files.has(frames[0]!.location.scriptId)) return null;
    const entered = frames.findIndex(({ functionName }) => functionName === runAs.name);
    const own = frames.slice(0, entered).filter(({ location }) => this.#files.has(location.scriptId));
    return {
      lines: own.map(({ location: { scriptId, lineNumber }, functionName }) =>
        codeLine(guest, this.#files.get(scriptId)!, lineNumber + 1, functionName),
      ),
      functions: own.map(({ functionLocation }) => JSON.stringify(functionLocation)),
      isReturn: frames[0]!.returnValue !== undefined,
    };
  }
}
