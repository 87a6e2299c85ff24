/** For tests that need Go. Without it, they are skipped, and say so. */
import { spawnSync } from 'node:child_process';
import { beforeAll, beforeEach } from 'vitest';

const missing = 'this test needs Go, and the command go is not on the PATH';

/** Call it in a file or a `describe`. */
export function needGo(): void {
  const hasGo = spawnSync('go', ['version']).status === 0;
  beforeAll(() => void (hasGo || process.stderr.write(`Skipped: ${missing}\n`)));
  beforeEach(({ skip }) => {
    // In CI, a test that did not run must not look as if it had passed.
    if (!hasGo && process.env['STORMGLASS_REQUIRE_GO'] === '1') throw new Error(missing);
    if (!hasGo) skip(missing);
  });
}
