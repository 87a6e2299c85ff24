/** Files of release 0.10.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { describe, expect, test } from 'vitest';
import { needGo } from '../../../scenarios/programs/go/go.test-support.ts';
import { releasedProject } from '../project.test-support.ts';
const onlyReplay = '--other-seeds 0 --no-what-if';

describe('the Raft in Go', () => {
  needGo();
  const inGo = releasedProject('508059ed/go');

  test('its repro replays to the same violation', async () => {
    const { code, out } = await inGo(`replay raft-1.shrunk.json ${onlyReplay}`);
    expect(out).toContain('✗ leader-completeness');
    expect(out).toContain('raft.go:108');
    expect(code).toBe(1);
  });
});
