import { describe, expect, test } from 'vitest';
import { projectOf } from '../../../dev/documents/manual.test-support.ts';
import { converges, exactly, scenario, services } from '../../backends/index.ts';

test('about half of the seeds pause, and a written run never does', () => {
  const process = services({ server: './pauses.ts' }, { client: './pauses.ts' });
  const sync = scenario({ name: 'sync', process, properties: [converges()] });
  const pausesOf = (seed: number, of = sync) => of.plan(seed).world.phases.pausesUs;
  const seeds = Array.from({ length: 100 }, (_, i) => i + 1);
  const pausing = seeds.filter((seed) => pausesOf(seed)!.length > 0);
  expect(pausing.length).toBeGreaterThan(35);
  expect(pausing.length).toBeLessThan(65);
  expect(pausesOf(pausing[0]!, exactly(sync, { servers: 1, untilMs: 20_000 }))).toBeUndefined();
  expect(pausesOf(1, scenario({ name: 'other', process, properties: [] }))).toBeUndefined();
});

describe('peers that run as services', () => {
  const project = projectOf([]);
  /** Each peer has one register, and sends each write to the others. */
  const write = (merge: string, refuses = false): void => {
    project.write(
      'peer.mjs',
      `import { createServer } from 'node:http';
      import { hostname } from 'node:os';
      import { json } from 'node:stream/consumers';
      import { syncReplica } from 'stormglass/notes';
      let own = { time: 0, id: '' };
      const others = ['peer-1', 'peer-2'].filter((name) => name !== hostname());
      createServer(async (request, response) => {
        const got = await json(request);
        if (${merge}) own = got;
        response.end();
      }).listen(80);
      export const edit = syncReplica({
        open() {},
        edit(id) {
          if (${refuses}) return;
          own = { time: own.time + 1, id };
          for (const name of others) fetch('http://' + name, { method: 'POST', body: JSON.stringify(own) });
        },
        state: () => ({ value: own.id }),
      });`,
    );
    project.write(
      'peers.mjs',
      `import * as sg from 'stormglass';
      const edit = ({ unique, random }) => ({ id: 'op' + unique() + 'x', kind: 'set', at: random.below(4) });
      export default sg.scenario({
        name: 'peers',
        clients: 2,
        durationMs: 6_000,
        process: sg.services({ peer: { run: './peer.mjs', replicas: 2, exports: true } }),
        workload: sg.calls({ 'peer-1.edit': edit, 'peer-2.edit': edit }, { thinkMs: [50, 200] }),
        network: { delay: { minUs: 100_000, maxUs: 100_000, tailPpm: 0, tailMaxUs: 0 } },
        faults: [sg.slowLinks({ everyMs: [500, 1_000] })],
        properties: [sg.converges({ settleMs: 1_500 })],
      });`,
    );
  };
  const run = (flags: string) => project.run(`run --scenario peers.mjs ${flags}`);

  test('pass if they break ties alike', async () => {
    write('got.time > own.time || (got.time === own.time && got.id > own.id)');
    expect(await run('--seeds 4')).toMatchObject({ code: 0, out: expect.stringContaining('Passed: 4 runs') });
  });

  test('show a bad merge, which shrinks to two edits without a fault', async () => {
    write('got.time > own.time');
    const { code, out } = await run('--seed 1');
    expect(out.match(/made the edit op\w+ \{ kind: "set", at: \d \}/g)).toHaveLength(2);
    expect(out.match(/ended with the state \{ "value": "op\w+" \}/g)).toHaveLength(2);
    expect(out).not.toMatch(/Faults:|Cause:/);
    expect(code).toBe(1);
    await project.expectToReplay('peers-1.json');
  });

  test('are compared in a pause, before later edits hide a bad merge', async () => {
    write('got.time > own.time');
    const { out } = await run('--seed 6 --no-shrink');
    expect(out.replace(/\s+/g, ' ')).toContain('peer-1 has "opc2x4x", but peer-2 has "opc1x5x"');
    const trace = await project.run('replay stormglass-out/peers-6.json --trace');
    expect(trace.out).toContain('the faults and the load stop');
  });

  test('do not pass if no edit ever arrives', async () => {
    write('true', true);
    const { code, out } = await run('--seeds 2');
    expect(out.replace(/\s+/g, ' ')).toMatch(
      /Coverage not met: in 2 of 2 runs, no replica showed .* No replica ever showed an edit of another one.* wrote to a connection/,
    );
    expect(code).toBe(4);
  });
});
