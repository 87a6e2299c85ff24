/**
 * Stops synchronous code that runs for too long. A `timeout` of `node:vm` can do that, but it starts and
 * joins a thread for each use. That took 0.25 ms, and the timeout of the inspector 0.03 ms, because it uses a
 * thread that V8 has anyway. The session stays within this process, and opens no port.
 */
import { Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';

const slot = 'stormglass.interruptible';
let inspector: { readonly session: Session; readonly globals: Record<symbol, unknown> } | undefined;

function connect(): NonNullable<typeof inspector> {
  const session = new Session();
  session.connect();
  // The inspector evaluates in the main context. Under Jest, this module has another one.
  return { session, globals: runInThisContext('globalThis') as Record<symbol, unknown> };
}

/** An interruption skips even `finally`. @returns whether `work` was interrupted */
export function interruptAfter(timeoutMs: number, work: () => void): boolean {
  const { session, globals } = (inspector ??= connect());
  let end = (): boolean => true;
  globals[Symbol.for(slot)] = (): void => {
    try {
      work();
      end = () => false;
    } catch (error) {
      end = () => {
        throw error;
      };
    }
  };
  session.post('Runtime.evaluate', { expression: `globalThis[Symbol.for('${slot}')]()`, timeout: timeoutMs });
  globals[Symbol.for(slot)] = undefined;
  return end();
}
