/** Lines for the operator. */

export type Log = (level: 'info' | 'warn' | 'error', line: string) => void;

export interface LogOptions {
  readonly onLog?: Log;
  readonly onNotice?: (line: string) => void;
}

export function logTo({ onLog, onNotice }: LogOptions): Log {
  return onLog ?? ((_level, line) => onNotice?.(line));
}
