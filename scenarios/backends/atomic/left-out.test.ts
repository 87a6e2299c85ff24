/** What no trial has tried or counted is named. */
import { describe, expect, test } from 'vitest';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import type { Service } from '../index.ts';
import { atomicCalls, calls, inMacrotask, redis, runSeed, scenario, services, stub } from '../index.ts';
import { LeftOutLog } from './plan/caps.ts';
import { RecordedSteps } from './recorded-steps.test-support.ts';
import { withFewCalls } from './few-calls.test-support.ts';
import { outOfReach } from './survey/limits.ts';
import { guessedReadsIn } from './survey/survey.ts';
import type { TrialHarness } from './world/harness.ts';

/** Runs the trials of an API whose routes all have this handler, which gets the route's `name`. */
async function resultOf(
  names: readonly string[],
  handler: string,
  { effort = 1, stubs }: { effort?: number; stubs?: (file: string) => Record<string, Service> },
) {
  const from = projectWith({
    'stub.mjs': "export default { '*': () => ({}) };",
    'client.mjs': names
      .map(
        (name) =>
          `export const ${name} = async () => (await fetch('http://api/${name}', { method: 'POST' })).status;`,
      )
      .join('\n'),
    'api.mjs': `import { createServer } from 'node:http';
      import { Redis } from 'ioredis';
      const redis = new Redis('redis://redis');
      async function handle(name) { ${handler} }
      createServer(async ({ url }, response) => response.writeHead(await handle(url.slice(1))).end()).listen(80);`,
  });
  const shop = scenario({
    name: 'shop',
    clients: 2,
    process: services(
      { redis: redis(), ...stubs?.(`${from}/stub.mjs`), api: './api.mjs' },
      { from, client: './client.mjs' },
    ),
    workload: withFewCalls(calls(Object.fromEntries(names.map((name) => [name, {}])))),
    properties: [atomicCalls({ skip: ['half-done', 'start-ups', 'bursts'], effort })],
  });
  const { findings, counters } = await inMacrotask(() => runSeed(shop, 1, { withTimeline: false }));
  return {
    violations: findings.map(({ message }) => message),
    warnings: Object.keys(counters?.['atomic-guessed'] ?? {}),
  };
}

describe('a limit', () => {
  test('that requests have not reached is named, and more effort reaches it', () => {
    expect(outOfReach('POST /take', 600, 2, new LeftOutLog())).toMatchObject({
      subject: 'POST /take',
      reason: expect.stringMatching(/^it is refused after 600 more requests/),
      isGuess: true,
    });
    expect(outOfReach('POST /take', 600, 2, new LeftOutLog(2))).toBeNull();
  });

  test('gets trials in a run if it is within reach, and a warning if it is not', async () => {
    // The caps count the steps of a route's longest request. With 62 steps, an effort of 1 reaches 27
    // requests, and an effort of 2 reaches 54.
    const handler = `const taken = Number(await redis.get(name));
      if (taken === 1) for (let i = 0; i < 60; i += 1) await redis.get('price');
      if (taken >= { near: 35, far: 600 }[name]) return 409;
      await redis.incr(name);
      return 201;`;
    expect(await resultOf(['near', 'far'], handler, { effort: 2 })).toEqual({
      violations: [expect.stringMatching(/^Two requests POST \/near at once/)],
      warnings: [expect.stringMatching(/^POST \/far: it is refused after \d{3} more requests/)],
    });
  });
});

describe('the stub says whether a POST is a write; if it does not, a warning asks', () => {
  test.each([
    ['POST /verify', undefined, [], 1],
    ['POST /verify', 'reads', [], 0],
    ['POST /verify', 'writes', ['bank/'], 0],
    ['POST /charges', undefined, ['bank/'], 0],
  ] as const)('%s with the effect %s writes %j, with %i warnings', (route, effect, writes, warnings) => {
    const recorded = new RecordedSteps('bank', 'outside');
    recorded.add('http', route, ...(effect === undefined ? [] : [{ kind: 'stubAsked', effect }]));
    expect(recorded.steps.answered).toMatchObject([{ writes }]);
    expect(guessedReadsIn(recorded as unknown as TrialHarness)).toHaveLength(warnings);
  });

  test('in a run, only the doubled POST that writes is a violation', async () => {
    const handler = `if (await redis.get(name)) return 200;
      await fetch('http://' + name + '/verify', { method: 'POST' });
      await redis.set(name, 'yes');
      return 200;`;
    const stubs = (file: string) => ({
      silent: stub(file),
      reading: stub(file, { reads: ['POST /verify'] }),
      writing: stub(file, { reads: [] }),
    });
    expect(await resultOf(['silent', 'reading', 'writing'], handler, { stubs })).toEqual({
      violations: [expect.stringMatching(/^Two requests POST \/writing at once/)],
      warnings: [expect.stringMatching(/^POST \/verify to silent: .*reads/)],
    });
  });
});
