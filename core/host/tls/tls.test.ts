/** Groups with mutual TLS, over real files and sockets of loopback. */
import { once } from 'node:events';
import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';
import type { SecureContextOptions } from 'node:tls';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { parseAddress } from '../network/address.ts';
import { decodeHandshake, encodeHandshake, greetingOf } from '../network/handshake.ts';
import type { Greeting } from '../network/handshake.ts';
import { joinGroup } from '../index.ts';
import type { HostOptions, NetworkOptions, TlsFiles } from '../index.ts';
import { freePorts, RealGroup, timingsUnderLoad } from '../real-group.test-support.ts';
import { hours, TestAuthority } from './authority.test-support.ts';
import { readTexts } from './credentials.ts';

let group: RealGroup;
let ours: TestAuthority;
let theirs: TestAuthority;

async function groupOf(size: number): Promise<void> {
  group = await RealGroup.ofSize(size);
  ours = new TestAuthority(group.root, group.cluster);
  theirs = new TestAuthority(group.root, group.cluster);
}
afterEach(() => group.end());

async function startAll(options: Partial<HostOptions> = {}): Promise<TlsFiles[]> {
  const files = group.peers.map((_, id) => ours.files('replica', id));
  await Promise.all(files.map((tls, id) => group.start(id, { ...options, tls })));
  return files;
}

function client(options: NetworkOptions): ReturnType<RealGroup['client']> {
  return group.client({ ...options, onNotice: (line) => group.notices.push(`client: ${line}`) });
}

function replace(files: TlsFiles, { cert, key }: TlsFiles): void {
  copyFileSync(cert, files.cert);
  copyFileSync(key, files.key);
}

/** Greets replica 0, and returns its answer. */
async function answerTo(credentials: SecureContextOptions, change: Partial<Greeting> = {}): Promise<unknown> {
  const socket = connect({ ...parseAddress(group.peers[0]!), ...credentials, rejectUnauthorized: false });
  const from = { cluster: group.cluster, id: 1, instance: '', boot: 1, target: 0, report: null };
  socket.write(encodeHandshake({ ...greetingOf({ ...from, role: 'client' }), ...change }));
  const [answer] = (await once(socket, 'data')) as [Buffer];
  socket.destroy();
  return decodeHandshake(answer);
}

describe('a replica with TLS', () => {
  beforeEach(async () => {
    await groupOf(1);
    await startAll();
  });

  test('refuses a caller without a certificate, and logs its address', async () => {
    expect(await answerTo({})).toMatchObject({ code: 'BAD_CERTIFICATE' });
    await group.noticed(
      /n0: a stranger was refused: BAD_CERTIFICATE: it showed no certificate \(from 127.0.0.1:\d+\)/,
    );
  });

  test.each<[string, () => TlsFiles, string]>([
    [
      'of another authority',
      () => ({ ...theirs.files('client', 'a'), ca: ours.files('client', 'a').ca }),
      'is from an unknown authority',
    ],
    ['that has expired', () => ours.files('client', 'a', { period: hours(-2, -1) }), 'expired at 20'],
    [
      'that is not valid yet',
      () => ours.files('client', 'a', { period: hours(1, 2) }),
      'is not valid before 20',
    ],
    ['of another cluster', () => ours.files('operator', 'a', { cluster: 'else' }), 'is for cluster "else"'],
  ])('refuses a certificate %s, and both sides say why', async (_, files, why) => {
    client({ tls: files() });
    await group.noticed(
      new RegExp(`n0: .* refused: BAD_CERTIFICATE: its certificate ${why}.*from 127.0.0.1`),
    );
    await group.noticed(
      new RegExp(`client: the replica at .* refused: BAD_CERTIFICATE: its certificate ${why}`),
    );
  });

  test("refuses a replica's greeting with the certificate of a client, an operator or another replica", async () => {
    for (const [role, name] of [
      ['client', 1],
      ['operator', 1],
      ['replica', 2],
    ] as const) {
      const answer = await answerTo(readTexts(ours.files(role, name)), { role: 'replica' });
      expect(answer).toMatchObject({ text: `its certificate is for ${role} ${name}, not for replica 1` });
    }
    await group.noticed(/n0: replica 1 was refused: BAD_CERTIFICATE.* \(from 127.0.0.1:\d+, client 1\)/);
  });

  test('refuses plain text and old versions of TLS', async () => {
    client({});
    await group.noticed(/n0: a stranger was refused: TLS_MISMATCH: it speaks plain text.*from 127.0.0.1/);
    await group.noticed(/client: .* refused: TLS_MISMATCH: it speaks plain text, and this replica needs TLS/);
    await expect(answerTo({ maxVersion: 'TLSv1.2' })).rejects.toThrow();
    await group.noticed(/n0: a stranger failed in the TLS handshake \(ERR_SSL_UNSUPPORTED_PROTOCOL\)/);
  });

  test('hangs up when the certificate of a connection expires, and the errors of the client say why', async () => {
    const tls = ours.files('client', 'a', { period: hours(-1, 2 / 3_600) });
    const expiring = group.client({ tls, giveUpUs: 300_000 });
    await group.noticed(/n0: .* its certificate expired at/);
    const failure = (): Promise<unknown> => expiring.get('a').catch(String);
    await expect
      .poll(failure)
      .toMatch(/No replica is connected: the replica at .* its certificate expired at/);
  });

  test('hears why a client does not trust it', async () => {
    client({ tls: { ...ours.files('client', 'a'), ca: theirs.files('client', 'a').ca } });
    await group.noticed(
      /client: the replica at .* is not trusted: its certificate is from an unknown authority/,
    );
    await group.noticed(
      /n0: a stranger does not trust this replica, and says: its certificate is from an unknown/,
    );
  });

  test('lets only an operator change the members', async () => {
    const change = { addLearners: [`127.0.0.1:${(await freePorts(1))[0]}`] };
    for (const tls of [ours.files('client', 'web'), ours.files('replica', 0)]) {
      await expect(client({ tls }).changeMembers(change)).rejects.toThrow('NOT_OPERATOR');
    }
    await group.noticed(/NOT_OPERATOR: it asked to change the members \(from 127.0.0.1:\d+, client web/);
    expect((await client({ tls: ours.files('client', 'web') }).members()).members).toHaveLength(1);
  });

  test('is joined by one that waits until it has the certificate for its id', async () => {
    const address = `127.0.0.1:${(await freePorts(1))[0]}`;
    const tls = ours.files('replica', 0);
    const { peers, cluster, root } = group;
    const onNotice = (line: string): unknown => group.notices.push(line);
    const options = { join: peers, address, cluster, folder: join(root, 'new'), onNotice };
    await expect(joinGroup({ ...options, tls: ours.files('client', 1) })).rejects.toThrow(
      'not for a replica',
    );
    const joining = joinGroup({ ...options, tls });
    await group.noticed(
      new RegExp(`waits for a certificate for replica 1.*certs --replica 1 --cluster ${cluster}`),
    );
    replace(tls, ours.files('replica', 1));
    await group.noticed(
      new RegExp(`--add ${address} --cluster ${cluster} --ca ${tls.ca} --cert OPERATOR.pem`),
    );
    const changed = client({ tls: ours.files('operator', 'ann') }).changeMembers({ add: [address] });
    group.running.push(await joining);
    expect((await changed).members).toMatchObject([{ id: 0 }, { id: 1, role: 'voter' }]);
  });
});

describe('a process that connects with TLS', () => {
  beforeEach(() => groupOf(2));

  /** Listens in the place of replica 1, and says that it is that one. */
  async function poseWith(files: TlsFiles): Promise<void> {
    const accepted = encodeHandshake({ kind: 'accepted', id: 1, instance: 'a', boot: 1, report: null });
    const server = createServer(readTexts(files), (socket) =>
      socket
        .on('error', () => {})
        .resume()
        .end(accepted),
    );
    await once(server.listen(parseAddress(group.peers[1]!)), 'listening');
    onTestFinished(() => void server.close());
  }

  test.each<[string, () => TlsFiles, string]>([
    ["a client's", () => ours.files('client', 1), 'is not meant for this side'],
    ["another replica's", () => ours.files('replica', 0), 'is for replica 0, not for replica 1'],
    ["another cluster's", () => ours.files('replica', 1, { cluster: 'else' }), 'is for cluster "else"'],
    ['an expired', () => ours.files('replica', 1, { period: hours(-2, -1) }), 'expired at'],
  ])('does not trust a server with %s certificate', async (_, files, why) => {
    await poseWith(files());
    await group.start(0, { tls: ours.files('replica', 0) });
    client({ tls: ours.files('client', 'a') });
    await group.noticed(new RegExp(`n0: replica 1 at .* is not trusted: its certificate ${why}`));
    await group.noticed(new RegExp(`client: .* is not trusted: its certificate ${why}`));
  });

  test('is told if the replica has no TLS', async () => {
    await group.start(0);
    client({ tls: ours.files('client', 'a') });
    await group.noticed(/n0: a stranger was refused: TLS_MISMATCH: it speaks TLS.*from 127.0.0.1/);
    await group.noticed(/client: the replica at .* does not speak TLS/);
  });
});

describe('TLS files', () => {
  test('that are bad are an error at the start', async () => {
    await groupOf(1);
    const good = ours.files('replica', 0);
    const cut = join(group.root, 'cut.pem');
    writeFileSync(cut, ours.pem + theirs.pem.slice(0, 200));
    const bad: [Partial<TlsFiles>, string][] = [
      [{ key: join(group.root, 'none') }, 'none cannot be read (ENOENT)'],
      [{ key: readFileSync(good.key, 'utf8') }, 'tls takes the paths of three files'],
      [{ cert: good.key }, 'holds no certificate'],
      [{ key: good.cert }, 'holds no private key'],
      [{ ca: good.cert }, 'lacks the root certificate of CN=replica 0'],
      [{ ca: cut }, 'damaged or cut off'],
      [{ key: ours.files('replica', 0).key }, 'is not the key of the certificate'],
      [{ ca: theirs.files('replica', 0).ca }, 'was not signed by an authority in'],
      [ours.files('replica', 1), 'is for replica 1, not for replica 0'],
      [ours.files('client', 0), 'is for client 0, not for replica 0'],
      [ours.files('replica', 0, { period: hours(-2, -1) }), 'expired at'],
    ];
    for (const [change, why] of bad) {
      const error = { code: 'BAD_TLS', message: expect.stringContaining(why) };
      await expect(group.start(0, { tls: { ...good, ...change } })).rejects.toMatchObject(error);
    }
    expect(() => client({ tls: { ...good, key: good.cert } })).toThrow('BAD_TLS');
    expect((await group.start(0, { tls: good })).boot).toBe(1);
  });

  test('are replaced by those of a new authority while the group works', async () => {
    await groupOf(3);
    const all = [...(await startAll({ replica: { timings: timingsUnderLoad } })), ours.files('client', 'a')];
    const writer = client({ tls: all[3]! });
    const change = async (edit: (files: TlsFiles, id: number) => void): Promise<void> => {
      group.notices.length = 0;
      all.forEach(edit);
      const renewed = async (): Promise<number> => {
        await writer.put('a', 1);
        return group.notices.filter((line) => line.includes('new TLS files are in use')).length;
      };
      await expect.poll(renewed, { interval: 200 }).toBe(4);
    };
    const left = client({ tls: ours.files('client', 'left') });
    await left.put('b', 1);
    await change(({ ca }) => appendFileSync(ca, theirs.pem));
    await change((files, id) => replace(files, theirs.files(id < 3 ? 'replica' : 'client', id)));
    await change(({ ca }) => writeFileSync(ca, theirs.pem));
    await group.noticed(
      /n\d: a stranger was refused: BAD_CERTIFICATE: its certificate is from an unknown authority/,
    );
    expect(await client({ tls: theirs.files('client', 'b') }).get('b')).toMatchObject({ value: 1 });
  });

  test('that do not fit leave the old ones in use, and old ones get a warning', async () => {
    await groupOf(1);
    const tls = ours.files('replica', 0, { period: hours(-90, 1) });
    await group.start(0, { tls });
    copyFileSync(ours.files('replica', 0).cert, tls.cert);
    await group.noticed(/n0: the old TLS files stay in use: .*own.key is not the key of the certificate/);
    await group.noticed(/n0: the certificate in .*own.pem expires at 20.*: renew it/);
    await client({ tls: ours.files('client', 'a') }).put('a', 1);
  });
});
