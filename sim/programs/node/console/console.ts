/** Node's own `console` on the program's streams, but with the program's clock. */
import { Console } from 'node:console';
import type { Guest } from '../../program/guest.ts';

interface Out {
  write(text: string): unknown;
}

export function makeConsole(guest: Guest): object {
  const process = (): { stdout: Out; stderr: Out; emitWarning(text: string): void } =>
    guest.globals['process'] as never;
  const stdout: Out = { write: (text) => process().stdout.write(text) };
  const stderr: Out = { write: (text) => process().stderr.write(text) };
  const own = new Console({ stdout: stdout as never, stderr: stderr as never, ignoreErrors: false });
  const startedAtUs = new Map<string, number>();
  /** @returns whether there was such a timer */
  const notify = (method: string, label: unknown, rest: readonly unknown[] = []): boolean => {
    const startUs = startedAtUs.get(String(label));
    if (startUs === undefined)
      process().emitWarning(`No such label '${String(label)}' for console.${method}()`);
    else own.log('%s: %s', String(label), shown(guest.nowUs() - startUs), ...rest);
    return startUs !== undefined;
  };
  return Object.assign(own, {
    Console,
    time(label: unknown = 'default') {
      const name = String(label);
      if (startedAtUs.has(name)) process().emitWarning(`Label '${name}' already exists for console.time()`);
      else startedAtUs.set(name, guest.nowUs());
    },
    timeLog: (label: unknown = 'default', ...rest: unknown[]) => void notify('timeLog', label, rest),
    timeEnd(label: unknown = 'default') {
      if (notify('timeEnd', label)) startedAtUs.delete(String(label));
    },
  });
}

function shown(us: number): string {
  return us < 1_000_000 ? `${us / 1000}ms` : `${(us / 1_000_000).toFixed(3)}s`;
}
