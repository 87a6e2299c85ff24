/** Signals between the processes of a machine, and `process.kill`. */
import { EventEmitter } from 'node:events';
import { systemError, unsupported } from '../../errors/errors.ts';
import { KILLED, signals as numbers } from '../../linux/numbers.ts';
import { Exit, stopIfEnded } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import { processOf } from '../../program/process-table.ts';

/** Programs may replace it. */
const { listenerCount } = EventEmitter.prototype;

const emitterOf = ({ globals }: Guest): EventEmitter => globals['process'] as EventEmitter;

/**
 * Signals that do not end a process without a listener. Node ignores SIGPIPE, and SIGUSR1 starts its
 * inspector.
 */
const harmless = new Set(['SIGCHLD', 'SIGCONT', 'SIGURG', 'SIGWINCH', 'SIGPIPE', 'SIGUSR1']);

export function isHarmless(signal: string): boolean {
  return harmless.has(signal);
}

export function makeKill(guest: Guest): (target: number, signal?: string | number) => true {
  return (target, signal = 'SIGTERM') => {
    const name = signal === 0 ? null : checkSignal(nameOfSignal(signal));
    stopIfEnded(guest);
    const own = processOf(guest);
    const receivers = guest.machine.processes.receivers(Number(target), own);
    if (receivers.length === 0) throw systemError('ESRCH', 'kill', {}, 'kill ESRCH');
    if (name !== null) for (const receiver of receivers) receiver.signal(name);
    if (own.hasEnded) throw new Exit('process.kill');
    return true;
  };
}

export function nameOfSignal(signal: string | number): string {
  const known = Object.keys(numbers).find((name) => name === signal || numbers[name] === signal);
  if (known !== undefined) return known;
  throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: 'ERR_UNKNOWN_SIGNAL' });
}

/** @throws GuestError for a signal that stops a process */
export function checkSignal(name: string): string {
  if (name !== 'SIGSTOP') return name;
  throw unsupported('The signal SIGSTOP', 'Use the fault pauses(), which stops a whole host.');
}

/** Whether the program has a listener that gets this signal. */
export function listensForSignal(guest: Guest, name: string): boolean {
  return name !== 'SIGKILL' && listenerCount.call(emitterOf(guest), name) > 0;
}

export function emitSignal(guest: Guest, name: string): void {
  const process = emitterOf(guest);
  guest.io(process, () => process.emit(name, name, numbers[name]));
}

/** The program of the service ends in a callback of its own, because all other programs end with it. */
export function signalFirst(guest: Guest, name: string): void {
  const process = emitterOf(guest);
  const number = numbers[name]!;
  guest.io(process, () => {
    const isHandled = name !== 'SIGKILL' && process.emit(name, name, number);
    // Linux takes no default action for process 1 of a namespace: pid_namespaces(7).
    if (!isHandled && !isHarmless(name) && guest.program.isPid1 !== true)
      guest.life.exit(KILLED + number, name);
  });
}
