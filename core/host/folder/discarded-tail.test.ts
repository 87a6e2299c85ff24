/** Damage to the last record of a real replica's log. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { headerBytes } from '../../wal/record.ts';
import { restoreGroup } from '../index.ts';
import { logOf, RealGroup } from '../real-group.test-support.ts';

let group: RealGroup;
let last = 0;
const segment = '0/segment-0000000000000001';

/** `n0` has stopped in order. `crashed` is the same folder as a crash would have left it. */
beforeEach(async () => {
  group = await RealGroup.ofSize(1);
  const replica = await group.start(0);
  await group.client({ giveUpUs: 5e6 }).put('last', 'acknowledged');
  last = logOf(replica).last;
  cpSync(join(group.root, 'n0'), join(group.root, 'crashed'), {
    recursive: true,
    filter: (path) => !path.endsWith('lock'),
  });
  await group.stop(replica);
});
afterEach(() => group.end());

function edit(folder: string, change: (bytes: Buffer) => Buffer | void): void {
  const path = join(group.root, folder, segment);
  const bytes = readFileSync(path);
  writeFileSync(path, change(bytes) ?? bytes);
}

const inBody = (bytes: Buffer): void => void (bytes[bytes.lastIndexOf('acknowledged')]! ^= 1);
const inHeader = (bytes: Buffer): void => void (bytes[bytes.lastIndexOf('SLGR') + 8]! ^= 1);
const warnings = (): string[] => group.notices.filter((line) => line.includes('LOG_TAIL_DISCARDED'));

test('a start without damage discards nothing, after a stop or a crash', async () => {
  for (const folder of ['n0', 'crashed']) await group.stop(await group.start(0, { folder }));
  expect(warnings()).toEqual([]);
});

test('after a crash, the replica says once which entry it has discarded', async () => {
  edit('crashed', inBody);
  const replica = await group.start(0, { folder: 'crashed' });
  expect(await group.client().get('last')).toMatchObject({ value: null });
  await group.stop(replica);
  await group.start(0, { folder: 'crashed' });
  const what = `last \\d+ bytes of .*crashed/${segment} .* held entry ${last}, and the log now ends at entry ${last - 1}`;
  expect(warnings()).toEqual([expect.stringMatching(what)]);
});

test('a damaged header counts, too', async () => {
  edit('crashed', inHeader);
  await group.start(0, { folder: 'crashed' });
  expect(warnings()).toEqual([expect.stringContaining('held a record whose header cannot be read')]);
});

test('a discarded vote is named', async () => {
  // The first record has the replica's vote for itself, and an unreadable one stands before it.
  edit('crashed', (bytes) =>
    Buffer.concat([
      bytes.subarray(0, headerBytes),
      Buffer.alloc(8),
      bytes.subarray(headerBytes, 2 * headerBytes),
    ]),
  );
  await group.start(0, { folder: 'crashed' });
  expect(warnings()).toEqual([expect.stringContaining('a vote for replica 0 in term 1')]);
});

test('after an orderly stop, the same damage is known as damage', async () => {
  edit('n0', inBody);
  expect(await (await group.start(0)).stopped).toMatchObject({ code: 'LOG_CORRUPT' });
});

test('restore warns of what it discards, also if nobody listens', async () => {
  edit('crashed', inBody);
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const [from, folder] = [join(group.root, 'crashed'), join(group.root, 'new')];
  await restoreGroup({ from, folder, cluster: 'new', address: group.peers[0]! });
  expect(warn.mock.calls[0]![0]).toMatch(
    new RegExp(`crashed/${segment} .* entry ${last},.* new group lacks`),
  );
});
