import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bothServers, missing } from './testing/both-servers.test-support.ts';
import { anyCommand } from './testing/any-command.test-support.ts';
import { families } from './testing/families.test-support.ts';
import { answersOf } from './testing/raw-client.test-support.ts';
import { scripts } from './testing/scripts.test-support.ts';
import { sequences } from './testing/sequences.test-support.ts';

if (missing !== null) process.stderr.write(`${missing}\n`);

/** The answers to these commands are not ordered. */
const unordered = /^(smembers|sunion|sinter|sdiff|keys|hgetall|hkeys|hvals|pubsub)$/i;

/** The answers to these commands depend on the clock. The values are their units, in milliseconds. */
const unitsOfTime: { readonly [command: string]: number } = { TTL: 1_000, EXPIRETIME: 1_000, PEXPIRETIME: 1 };

/** The two servers run a command at different moments, so their times may differ by the time that passed. */
function isSameTime(command: string, answers: readonly string[], passedMs: number): boolean {
  const unitMs = unitsOfTime[command];
  const [one = 0, other = 0] = answers.map((answer) => Number(answer.slice(':'.length)));
  return (
    unitMs !== undefined && one > 0 && other > 0 && Math.abs(one - other) <= Math.ceil(passedMs / unitMs)
  );
}

const servers = bothServers();

async function bothAnswer(commands: readonly (readonly string[])[], protocol = '2'): Promise<void> {
  const all = [['FLUSHALL'], ['HELLO', protocol], ...commands];
  const port = servers.ourPort();
  const beganAt = Date.now();
  const [wanted, ours] = await Promise.all([answersOf(servers.real().port, all), answersOf(port, all)]);
  const passedMs = Date.now() - beganAt;
  const given = ours.map((answer, i) => {
    const real = wanted[i] ?? '';
    return isSameTime(all[i]?.[0] ?? '', [answer, real], passedMs) ? real : answer;
  });
  const shown = (answers: readonly string[]): readonly string[] =>
    answers.map((answer, i) => {
      // The answer contains the number of the connection.
      if (i === 1) return '';
      const lines = answer.split('\r\n');
      const text = unordered.test(all[i]?.[0] ?? '') ? lines.sort((a, b) => (a < b ? -1 : 1)) : lines;
      return `${all[i]?.join(' ')} → ${text.join(' ')}`;
    });
  expect(shown(given)).toEqual(shown(wanted));
}

test.skipIf(missing !== null).each(Object.entries(families))(
  'the simulated Redis answers %s like the real one, byte for byte',
  async (_family, templates) => {
    const commands = fc.array(anyCommand(templates), { minLength: 5, maxLength: 30 });
    const protocols = fc.constantFrom('2', '3');
    await fc.assert(fc.asyncProperty(commands, protocols, bothAnswer), { numRuns: 30, seed: 1 });
  },
);

/** A line as for `redis-cli`. */
const wordsOf = (line: string): readonly string[] =>
  line.match(/"[^"]*"|\S+/g)!.map((word) => word.replace(/^"|"$/g, ''));

test.skipIf(missing !== null).each(Object.entries(sequences))(
  'the simulated Redis answers like the real one: %s',
  async (_shows, lines) => {
    const commands = lines.trim().split(/\n {2,}/);
    for (const protocol of ['2', '3']) await bothAnswer(commands.map(wordsOf), protocol);
  },
);

test.skipIf(missing !== null)('scripts have the same results as in the real Redis', async () => {
  const calls = scripts.map((script) => ['EVAL', script, '1', 'key', 'value']);
  for (const protocol of ['2', '3']) await bothAnswer(calls, protocol);
});
