/** The recipe of a Raft in Go, with the scenario that `init raft` writes for it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { markedBlocks, projectOf, readPage, recipe } from '../manual.test-support.ts';

export function goRaftProject() {
  const project = projectOf([recipe('go-raft')]);
  const commands = markedBlocks('commands', readPage(recipe('go-raft'))).get('go-raft')!;
  const [init, run] = commands.replaceAll('\\\n', '').replaceAll('npx stormglass ', '').split('\n');
  return {
    ...project,
    command: run!,
    async init(): Promise<void> {
      rmSync(join(project.folder, 'stormglass.config.mjs'));
      const { out } = await project.run(init!);
      expect(out).toContain('a write was read back');
      expect(out).toContain('RequestVote, VoteReply, AppendEntries and AppendReply');
    },
  };
}
