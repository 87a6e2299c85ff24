/** `util.debuglog`, with the program's `NODE_DEBUG`. Node's own function reads that of the thread. */
import { format } from 'node:util';

type Log = (...args: unknown[]) => void;

export function makeDebuglog(
  process: () => NodeJS.Process,
): (section: string, callback?: (log: Log) => void) => Log {
  return (section, callback) => {
    const { env, pid } = process();
    const sections = 'NODE_DEBUG' in env ? String(env['NODE_DEBUG']) : '';
    const pattern = sections
      .replaceAll(/[^\w*,]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll(',', '|');
    const enabled = sections !== '' && new RegExp(`^(${pattern})$`, 'i').test(section);
    const write: Log = (...args) =>
      void (enabled && process().stderr.write(`${section.toUpperCase()} ${pid}: ${format(...args)}\n`));
    let onFirstCall = callback;
    const log: Log = (...args) => {
      if (typeof onFirstCall === 'function') onFirstCall(Object.assign(write, { enabled }));
      onFirstCall = undefined;
      write(...args);
    };
    return Object.assign(log, { enabled });
  };
}
