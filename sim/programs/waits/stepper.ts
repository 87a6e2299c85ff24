/** Steps through the statements of programs and their packages with V8's debugger, in the same thread. */
import { type Debugger, Session, url as inspectorUrl } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { promiseHooks } from 'node:v8';
import { runInThisContext } from 'node:vm';
import { currentGuest, outside, runAs } from '../program/current.ts';
import { isProgramFile } from '../trace/lines.ts';
import { type CodeLine, codeLine } from './frames.ts';

/** A statement that is about to run. */
export interface Statement {
  /** The statement's line, and then those of its callers. */
  readonly lines: readonly CodeLine[];
  /** Where the function of each of these lines begins. */
  readonly functions: readonly string[];
  /** The statement's function is about to return. */
  readonly isReturn: boolean;
  /** Finds it again in another run: its position, and how often that had been passed in the event. */
  readonly position: Position;
  readonly passed: number;
}

interface Position {
  readonly url: string;
  readonly lineNumber: number;
  readonly columnNumber: number;
}

const OWN_SCRIPT = 'stormglass-stepper';
/** A stop takes about ten milliseconds. V8 also stops in the modules of Node that it cannot skip. */
const STOPS_MAX = 1_000;

/** A person's debugger would stop at each step, too. */
export function canStep(): boolean {
  return inspectorUrl() === undefined;
}

export class Stepper {
  readonly #session = new Session();
  /** The files of programs, by the ids of their scripts. */
  readonly #scripts = new Map<string, { readonly url: string; readonly file: string }>();
  readonly #passed = new Map<string, number>();
  /** The debugger skips the code of the simulator, so the first stop needs a script of its own. */
  readonly #pause = runInThisContext('() => { debugger; }', OWN_SCRIPT) as () => void;
  readonly #onStop: () => void;
  #stops = 0;
  #stopHook: (() => void) | null = null;

  /** @param onStop is called at each stop, also outside of programs, so that a watchdog sees progress */
  constructor(onStop: () => void) {
    this.#onStop = onStop;
  }

  /**
   * Call it before an event.
   * @param onStatement returns whether to go on
   * @param from a statement of that event in an earlier run; undefined: its first one
   */
  start(onStatement: (statement: Statement) => boolean, from: Statement | undefined): void {
    const session = this.#session;
    const skipped: string[] = [];
    /** V8 would go through their instructions one by one, even if they are skipped. */
    const webAssembly = new Set<string>();
    let [hasBegun, goesOn] = [from === undefined, true];
    session.connect();
    session.on('Debugger.scriptParsed', ({ params: { url, scriptId, isModule } }) => {
      const file = url.startsWith('file:') ? fileURLToPath(url) : url;
      // The simulator compiles the files of programs as functions.
      if (isModule !== true && isProgramFile(file)) this.#scripts.set(scriptId, { url, file });
      else if (url.startsWith('wasm:')) webAssembly.add(scriptId);
      else if (url !== OWN_SCRIPT) skipped.push(scriptId);
    });
    session.on('Debugger.paused', ({ params: { callFrames } }) => {
      const statement = this.#statementOf(callFrames);
      hasBegun ||= statement?.passed === from?.passed;
      if (statement !== null && hasBegun) outside(() => void (goesOn &&= onStatement(statement)))();
      this.#stops += 1;
      outside(this.#onStop)();
      goesOn &&= !this.hasGivenUp;
      const step = webAssembly.has(callFrames[0]!.location.scriptId)
        ? 'Debugger.stepOut'
        : 'Debugger.stepInto';
      session.post(hasBegun && goesOn ? step : 'Debugger.resume');
    });
    session.post('Debugger.enable');
    const positions = [{ lineNumber: 0, columnNumber: 0 }];
    for (const scriptId of skipped) session.post('Debugger.setBlackboxedRanges', { scriptId, positions });
    // At an `await`, V8 stops stepping until that function goes on.
    this.#stopHook = promiseHooks.onBefore(() => hasBegun && goesOn && this.#pause()) as () => void;
    if (from === undefined) this.#pause();
    else session.post('Debugger.setBreakpointByUrl', from.position);
  }

  /** The event was too long, so it has not seen all statements. */
  get hasGivenUp(): boolean {
    return this.#stops >= STOPS_MAX;
  }

  stop(): void {
    if (this.#stopHook === null) return;
    this.#stopHook();
    this.#stopHook = null;
    this.#session.disconnect();
  }

  #statementOf(frames: readonly Debugger.CallFrame[]): Statement | null {
    const guest = currentGuest();
    const { scriptId, lineNumber, columnNumber = 0 } = frames[0]!.location;
    const url = this.#scripts.get(scriptId)?.url;
    if (guest === null || url === undefined) return null;
    const key = `${url} ${lineNumber} ${columnNumber}`;
    const passed = this.#passed.get(key) ?? 0;
    this.#passed.set(key, passed + 1);
    const entered = frames.findIndex(({ functionName }) => functionName === runAs.name);
    const own = frames.slice(0, entered).filter(({ location }) => this.#scripts.has(location.scriptId));
    return {
      lines: own.map((frame) => {
        const { file } = this.#scripts.get(frame.location.scriptId)!;
        return codeLine(guest, file, frame.location.lineNumber + 1, nameOf(frame))!;
      }),
      functions: own.map(({ functionLocation }) => JSON.stringify(functionLocation)),
      isReturn: frames[0]!.returnValue !== undefined,
      position: { url, lineNumber, columnNumber },
      passed,
    };
  }
}

/** A function without a name goes by that of the function around it. */
function nameOf({ functionName, scopeChain }: Debugger.CallFrame): string {
  return functionName || (scopeChain.find(({ type, name }) => type === 'closure' && name)?.name ?? '');
}
