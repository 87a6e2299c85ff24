/**
 * A commit waits for the simulated disk before PostgreSQL writes its record. So it becomes durable, visible
 * and known to the checkers in one step, and a crash during the wait loses it.
 */
import { GO_ON } from '../wasm/hooks.ts';
import type { Module, Process, Task } from './process.ts';
import { settingReader } from './setting-reader.ts';

/** Call it before PostgreSQL starts. */
export function waitAtCommits(module: Module, running: () => Process): void {
  const synchronousCommit = settingReader(module, 'synchronous_commit');
  const wait = (): number => (running().isTrusted ? GO_ON : module.stacks.suspend(waitForDisk()));
  module.hook('CommitTransaction', () => {
    const hasWritten = module.word(module.addressOf('XactTopFullTransactionId')) !== 0;
    if (!hasWritten) return GO_ON;
    return synchronousCommit() === 'off' ? GO_ON : wait();
  });
  // `COMMIT PREPARED` begins with it.
  module.hook('LockGXact', wait);
}

/** The session lets the process go on when its disk has synced. */
function* waitForDisk(): Task<number> {
  yield { kind: 'disk', untilMs: Infinity, latch: 0, blockers: [] };
  return GO_ON;
}
