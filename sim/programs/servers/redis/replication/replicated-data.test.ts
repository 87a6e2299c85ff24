/** After any commands, a replica has the data of its master. */
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { anyCommand } from '../testing/any-command.test-support.ts';
import { families } from '../testing/families.test-support.ts';
import { Group } from '../testing/group.test-support.ts';
import { answersOf } from '../testing/raw-client.test-support.ts';
import { scripts } from '../testing/scripts.test-support.ts';

let group: Group;
beforeAll(async () => {
  group = new Group();
  await group.start('master', 'simulated');
  await group.start('replica', 'simulated', ['--replicaof', '127.0.0.1 @master']);
  await group.start('chained', 'simulated', ['--replicaof', '127.0.0.1 @replica']);
  for (const name of ['replica', 'chained']) await group.until('link_status:up', name, 'INFO', 'replication');
});
afterAll(() => group.end());

async function offsetOf(name: string): Promise<number> {
  return Number(/master_repl_offset:(\d+)/.exec(await group.askPlainly(name, 'INFO', 'replication'))![1]);
}

async function expectSameData(commands: readonly (readonly string[])[]): Promise<void> {
  const port = group.portOf('master');
  await answersOf(port, [['FLUSHALL'], ...commands]);
  const offset = await offsetOf('master');
  const digest = await group.askPlainly('master', 'DEBUG', 'DIGEST');
  for (const name of ['replica', 'chained']) {
    // A ping of the master may have raised it since.
    await expect.poll(() => offsetOf(name)).toBeGreaterThanOrEqual(offset);
    expect([commands, await group.askPlainly(name, 'DEBUG', 'DIGEST')]).toEqual([commands, digest]);
  }
}

test.each(Object.entries(families))('%s', async (_, templates) => {
  const commands = fc.array(anyCommand(templates), { minLength: 5, maxLength: 30 });
  await fc.assert(fc.asyncProperty(commands, expectSameData), { numRuns: 20, seed: 1 });
});

test('scripts', async () => {
  await expectSameData(scripts.map((script) => ['EVAL', script, '1', 'key', 'value']));
});

test('a replica that was cut off for a moment gets only what it missed', async () => {
  await answersOf(group.portOf('master'), [['SET', 'a', '1']]);
  const first = async (): Promise<string> =>
    /first_byte_offset:\d+/.exec(await group.askPlainly('replica', 'INFO', 'replication'))![0];
  const before = await first();
  await group.ask('master', 'CLIENT', 'KILL', 'TYPE', 'replica');
  await expectSameData([['SET', 'b', '1']]);
  expect(await first()).toBe(before);
});
