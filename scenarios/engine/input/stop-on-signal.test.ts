import { expect, onTestFinished, test, vi } from 'vitest';
import { stopOnSignal } from './stop-on-signal.ts';

test('a signal that npm repeats counts once, and a later one ends the process', () => {
  const on = vi.spyOn(process, 'on').mockReturnValue(process);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const now = vi.spyOn(performance, 'now').mockReturnValue(1_000);
  onTestFinished(() => void vi.restoreAllMocks());
  const stop = stopOnSignal();
  const [, interrupt] = on.mock.calls.find(([signal]) => signal === 'SIGINT')!;
  interrupt('SIGINT');
  now.mockReturnValue(1_100);
  interrupt('SIGINT');
  expect(stop.reason).toBe('SIGINT');
  expect(exit).not.toHaveBeenCalled();
  now.mockReturnValue(2_000);
  interrupt('SIGINT');
  expect(exit).toHaveBeenCalledWith(130);
});
