/** The commands for operators and scripts, against a real group. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { RealGroup } from '../../../core/host/real-group.test-support.ts';
import { TestAuthority } from '../../../core/host/tls/authority.test-support.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { Started } from './started.test-support.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(3);
});
afterEach(() => group.end());

const flags = (): string[] => ['--peers', group.peers[0]!, '--cluster', group.cluster];
const stormglass = (name: string, ...words: readonly string[]) =>
  runCommand(group.root, [name, ...flags(), ...words]);

test('put, get, delete, watch and limits', async () => {
  await group.startAll();
  await group.client().put('other', 1);
  const watch = new Started(['watch', ...flags(), '--prefix', 'app/']);
  await watch.says(/watching/);
  expect(await stormglass('put', 'app/a', '007')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^version \d+\n$/),
  });
  await stormglass('put', 'app/b c', '--integer', '--', '-5');
  expect(await stormglass('get', 'app/a')).toMatchObject({ code: 0, out: '007\n' });
  expect((await stormglass('get', '--prefix', 'app/')).out).toBe('app/a "007"\n"app/b c" -5\n');
  expect(await stormglass('put', 'app/a', 'x', '--if-version', '0')).toMatchObject({ code: 1, out: '' });
  for (const word of ['help', 'true', '-', '']) {
    await stormglass('put', '--json', 'help', word);
    expect((await stormglass('get', 'help')).out).toBe(`${word}\n`);
  }
  const stale = await stormglass('delete', 'app/a', '--guard', 'l:1');
  expect(stale).toMatchObject({ code: 1, err: expect.stringContaining('STALE_TOKEN') });
  expect(await stormglass('delete', 'app/a')).toMatchObject({ code: 0, out: 'deleted\n' });
  expect(await stormglass('get', 'app/a')).toMatchObject({ code: 1, out: '' });
  await watch.says(/\d+ put app\/a "007"\n\d+ put "app\/b c" -5\n\d+ delete app\/a\n$/);
  watch.child.kill('SIGINT');
  expect(await watch.ended).toBe(130);
  expect((await stormglass('limits', '--lock-queue', '100')).out).toMatch(
    /^keys +10000$[^]*^lock-queue +100$/m,
  );
  expect((await stormglass('limits', '--keys', 'many')).code).toBe(2);
});

test('barriers lists barriers, and removes one', async () => {
  await group.startAll();
  expect(await stormglass('barriers')).toMatchObject({ code: 0, out: 'the group has no barriers\n' });
  const client = group.client();
  const stage = await client.barrier('stage');
  await client.barrier('job 1', { parent: 'stage' });
  await Promise.all([stage.register('a'), stage.register('b')]);
  const arrival = stage.arrive('a');
  await expect.poll(() => stage.missing()).toEqual(['b']);
  expect((await stormglass('barriers')).out.split('\n')).toEqual([
    'barrier  parent  generation  state  participants  not arrived',
    'stage    -       1           open   2             b',
    '"job 1"  stage   1           open   0             -',
    '',
  ]);
  expect(JSON.parse((await stormglass('barriers', '--json')).out).barriers).toEqual(await client.barriers());
  const remove = (...words: string[]) => stormglass('barriers', '--remove', ...words);
  expect(await remove('stage')).toMatchObject({ code: 1, err: expect.stringContaining('HAS_CHILDREN') });
  expect(await remove('job 1')).toMatchObject({ code: 0, out: 'removed\n' });
  expect(await remove('job 1')).toMatchObject({ code: 1, err: 'there is no barrier "job 1"\n' });
  expect((await remove()).code).toBe(2);
  expect(JSON.parse((await remove('stage', '--json')).out)).toEqual({
    schema: 1,
    barrier: 'stage',
    existed: true,
  });
  expect(await arrival).toBe('broken');
});

test('watch ends quietly when its reader has had enough', async () => {
  await group.startAll();
  const watch = new Started(['watch', ...flags(), 'k']);
  await watch.says(/watching/);
  watch.child.stdout!.destroy();
  await group.client().put('k', 1);
  expect([await watch.ended, watch.output]).toEqual([0, 'watching; Ctrl-C ends it\n']);
});

test('status tells a healthy, a degraded and an unavailable group apart', async () => {
  const all = await group.startAll();
  const status = (...words: string[]) => stormglass('status', '--timeout', `${waitMs}ms`, ...words);
  await expect.poll(async () => (await status()).code).toBe(0);
  await group.stop(all[2]!);
  await expect
    .poll(() => status())
    .toMatchObject({
      code: 4,
      out: expect.stringMatching(
        /^degraded: replica [01] leads [^]*^2 +\S+ +unreachable [^]*^replica 2 is unreachable/m,
      ),
    });
  await group.stop(all[1]!);
  const { code, out } = await status('--json');
  expect([code, JSON.parse(out)]).toMatchObject([1, { schema: 1, health: 'unavailable', quorum: false }]);
});

test("backup needs an operator's certificate, and status does not", async () => {
  const authority = new TestAuthority(group.root, group.cluster);
  await Promise.all(group.peers.map((_, id) => group.start(id, { tls: authority.files('replica', id) })));
  const as = (role: 'client' | 'operator'): string[] =>
    Object.entries(authority.files(role, 'ann')).flatMap(([flag, path]) => [`--${flag}`, path as string]);
  await expect.poll(async () => (await stormglass('status', ...as('client'))).code).toBe(0);
  const refused = await stormglass('backup', '--to', 'b', ...as('client'));
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('NOT_OPERATOR') });
  await group.noticed(/NOT_OPERATOR: it asked for a backup/);
  expect((await stormglass('backup', '--to', 'b', ...as('operator'))).code).toBe(0);
  const restore = ['restore', '--from', 'b', '--dir', 'r', '--cluster', 'new', '--listen', '127.0.0.1:1'];
  expect((await runCommand(group.root, [...restore, '--token-margin', '77'])).out).toContain('raised by 77.');
});

test('lock passes on the token, the words, the time zone and the exit code, and then frees the lock', async () => {
  await group.startAll();
  await group.client().put('a', 1);
  const script = 'echo "$STORMGLASS_LOCK $STORMGLASS_TOKEN $TZ $0 $1"; read line; exit 7';
  const words = ['lock', 'l', ...flags(), '--ttl', '60s', '--', 'sh', '-c', script, '007', '--help'];
  const first = new Started(words, { ...process.env, TZ: 'Asia/Tokyo' });
  const [, token] = await first.says(/^l (\d+) Asia\/Tokyo 007 --help$/m);
  const tryLock = () => group.client().withLock('l', (held) => Promise.resolve(held.token), { waitMs: 0 });
  await expect(tryLock()).rejects.toThrow('BUSY');
  first.child.stdin!.end('\n');
  expect(await first.ended).toBe(7);
  expect(await tryLock()).toBeGreaterThan(Number(token));
});

test('serve has health routes, metrics and a log with levels, and hands over at SIGTERM', async () => {
  const place = ['--id', '0', '--peers', group.peers.join(','), '--cluster', group.cluster];
  const serve = new Started(['serve', ...place, '--dir', `${group.root}/n0`, '--http', '127.0.0.1:0']);
  const [url] = await serve.says(/http:\S+/);
  const codeOf = async (route: string): Promise<number> => (await fetch(url + route)).status;
  await serve.says(/^\d{4}-\S+Z warn {2}no quorum yet/m);
  expect(await Promise.all(['/livez', '/readyz', '/other'].map(codeOf))).toEqual([200, 503, 404]);
  await Promise.all([group.start(1), group.start(2)]);
  await expect.poll(() => codeOf('/readyz')).toBe(200);
  const client = group.client();
  await client.put('a', 1);
  await expect.poll(() => client.transfer(0)).toBeUndefined();
  await client.put('a', 2);
  const metrics = await (await fetch(`${url}/metrics`)).text();
  expect(metrics).toMatch(/^stormglass_peer_connected\{peer="1"\} 1$/m);
  expect(metrics).toMatch(/^stormglass_fsync_duration_seconds_count [1-9]/m);
  expect(metrics).not.toMatch(/^# TYPE \S+_total gauge$/m);
  serve.child.kill('SIGTERM');
  expect(await serve.ended).toBe(0);
  // On a busy machine, an election may have taken the leadership already.
  expect(serve.output).toMatch(
    /replica 0 leads\n[^]*(handed the leadership over|replica [12] leads|quorum lost)/,
  );
});
