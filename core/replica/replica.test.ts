import { describe, expect, test } from 'vitest';
import type { Applied, DeadlineSink, DueDeadline, Effects, Machine } from '../machine/contract.ts';
import { createMachine } from '../machine/machine.ts';
import { usualSizes } from '../sizes.ts';
import { Alone } from './alone.test-support.ts';
import { loseAll } from '../wal/memory-disk.test-support.ts';

describe('a leader with a quota', () => {
  const value = '€'.repeat(3_000);
  const put = (key: string): object => ({ f: 'put', key, value });

  /** Two of these values fit. `ask` returns the code of a refusal. */
  function start() {
    const options = { quotaBytes: 20_000, snapshotEveryEntries: 4 };
    const alone = new Alone(options).lead();
    const session = alone.open();
    const ask = (number: number, op: object, settles = true): string | null => {
      const before = alone.sent.length;
      alone.request({ kind: 'request', session, number, floor: 0, ranges: [], op });
      if (settles) alone.settle();
      const answer = alone.sent[before];
      return answer?.type === 'refusal' ? answer.code : null;
    };
    return { alone, ask, options };
  }

  test('counts writes in flight, and refuses for good only when they are applied', () => {
    const { alone, ask } = start();
    expect([1, 2, 3].map((n) => ask(n, put(`k${n}`), false))).toEqual([null, null, 'UNCOMMITTED_FULL']);
    alone.settle();
    expect(ask(3, put('k3'))).toBe('QUOTA_EXCEEDED');
    expect(ask(4, put('k1'))).toBeNull();
    expect([ask(5, { f: 'delete', key: 'k1' }), ask(6, put('k3'))]).toEqual([null, null]);
  });

  test('keeps no room for writes in flight that do not make their key larger', () => {
    const { ask } = start();
    for (const n of [1, 2]) ask(n, put(`k${n}`));
    expect([3, 4, 5].map((n) => ask(n, put('k1'), false))).toEqual([null, null, null]);
    expect(ask(6, { f: 'put', key: 'small', value: 1 }, false)).toBeNull();
  });

  test('lets only one of several writes in flight replace the same concurrent value', () => {
    const { alone, ask } = start();
    const op = { f: 'putSiblings', key: 'k', actor: 'a', value, context: { key: 'k', clock: [['a', 1]] } };
    ask(1, put('other'));
    ask(2, { ...op, context: undefined });
    expect([3, 4].map((n) => ask(n, op, false))).toEqual([null, 'UNCOMMITTED_FULL']);
    alone.settle();
    expect(ask(4, op)).toBe('QUOTA_EXCEEDED');
  });

  test('counts siblings, answers a retry from memory, and lets a client merge them', () => {
    const { alone, ask } = start();
    const op = { f: 'putSiblings', key: 'k', actor: 'a', value };
    expect([1, 2, 3, 2].map((n) => ask(n, op))).toEqual([null, null, 'QUOTA_EXCEEDED', null]);
    expect(alone.sent.at(-1)).toMatchObject({ value: { siblings: [{ value }, { value }] } });
    expect(ask(4, { ...op, context: { key: 'k', clock: [['a', 2]] } })).toBeNull();
    expect(ask(5, op)).toBeNull();
  });

  test.each(['lww:k', 'union:k'])('accepts a concurrent write to %s, unless the key grows', (key) => {
    const { ask } = start();
    const op = { f: 'putSiblings', key, actor: 'a', value };
    expect([ask(1, put('k')), ask(2, op), ask(3, op)]).toEqual([null, null, null]);
    expect(ask(4, { ...op, value: value + value })).toBe('QUOTA_EXCEEDED');
  });

  test('lets an update that has lost a race try again, unless the key would grow', () => {
    const { alone, ask } = start();
    const op = { f: 'casSiblings', key: 'k', actor: 'a', value, context: { key: 'k', clock: [] } };
    expect([ask(1, put('k')), ask(2, op), ask(3, op)]).toEqual([null, null, null]);
    expect(alone.sent.at(-1)).toMatchObject({ value: { done: false } });
    expect(ask(4, { ...op, value: value + value })).toBe('QUOTA_EXCEEDED');
  });

  test('starts above a lower quota with the same data, and still deletes', () => {
    const { alone, ask, options } = start();
    for (const n of [1, 2, 3]) ask(n, put(`k${n % 2}`));
    const { storedBytes, status } = alone.replica;
    options.quotaBytes = 1;
    alone.restart(alone.disk);
    expect([alone.lead().replica.storedBytes, alone.replica.status.digest]).toEqual([
      storedBytes,
      status.digest,
    ]);
    expect([ask(4, put('new')), ask(5, { f: 'delete', key: 'k1' })]).toEqual(['QUOTA_EXCEEDED', null]);
    expect(alone.replica.storedBytes).toBe(storedBytes / 2);
  });
});

describe('a replica', () => {
  test('answers no request before the writes of its recovery are durable', () => {
    const alone = new Alone();
    alone.replica.receive(1, { type: 'hello', nonce: 7 });
    expect(alone.sent).toEqual([]);
    alone.settle();
    alone.replica.receive(1, { type: 'hello', nonce: 7 });
    expect(alone.sent).toEqual([{ type: 'welcome', nonce: 7, boot: 1, leader: -1 }]);
  });

  test('answers a command when it is applied, and ignores copies of the attempt', () => {
    const alone = new Alone().lead();
    const session = alone.open();
    alone.put(session, 1);
    alone.put(session, 1);
    const before = alone.sent.length;
    alone.request({ kind: 'keepAlive', session }, 2);
    alone.settle();
    expect(alone.sent.slice(before)).toEqual([
      { type: 'reply', boot: 1, attempt: 2, value: { version: 3 }, place: 3 },
      { type: 'reply', boot: 1, attempt: 3, value: { version: 3 }, place: 3 },
    ]);
  });

  test('refuses with the id of the leader if it is not the leader', () => {
    const alone = new Alone();
    alone.settle();
    alone.request({ kind: 'keepAlive', session: 1 });
    expect(alone.sent).toEqual([{ type: 'refusal', boot: 1, attempt: 1, code: 'NOT_LEADER', leader: -1 }]);
  });

  test('gives its committed log, and applies it after a restart, though it packed the older entries', () => {
    const alone = new Alone({ snapshotSliceBytes: 200, machine: () => new Wrapping() }).lead();
    const session = alone.open();
    const numbers = Array.from({ length: 40 }, (_, i) => i + 1);
    for (const number of numbers) {
      alone.put(session, number);
      alone.settle();
    }
    expect(alone.replica.committedLog().entries.slice(session)).toMatchObject(
      numbers.map((value) => ({ index: session + value, command: { decoded: { op: { value } } } })),
    );
    alone.restart(alone.disk);
    alone.lead().wait(100_000);
    alone.request({
      kind: 'request',
      session,
      number: 41,
      floor: 40,
      ranges: [],
      op: { f: 'get', key: 'k' },
    });
    alone.settle();
    expect(alone.sent.at(-1)).toMatchObject({ value: { value: 40, version: session + 40 } });
  });

  test('applies a very long log in smaller slices after a restart', () => {
    const alone = new Alone({ snapshotEveryEntries: 20_000, limits: { uncompactedEntries: 40_000 } }).lead();
    const session = alone.open();
    for (let number = 1; number <= 10_100; number += 1) {
      alone.put(session, number);
      if (number % 100 === 0) alone.settle();
    }
    alone.restart(alone.disk);
    alone.observed.length = 0;
    expect(alone.lead().all('applied').length).toBe(512);
    alone.wait(100_000);
    expect(alone.all('applied').length).toBeGreaterThan(10_100);
  });

  test('takes snapshots, and has the same state after a power cut', () => {
    const alone = new Alone({ snapshotEveryEntries: 5, entriesKeptBehindSnapshot: 2 }).lead();
    const session = alone.open();
    for (let number = 1; number <= 12; number += 1) {
      alone.put(session, number);
      alone.settle();
    }
    expect(alone.all('snapshotTaken')).toHaveLength(2);
    const digest = (alone.all('applied').at(-1) as { digest: number }).digest;
    alone.restart(alone.disk.afterPowerCut(loseAll));
    expect(alone.all('snapshotRestored').at(-1)).toMatchObject({ index: 10, from: 'disk' });
    alone.lead();
    const applied = alone.all('applied').filter((o) => (o as { entry: string }).entry === 'command');
    expect((applied.at(-1) as { digest: number }).digest).toBe(digest);
  });

  test('takes a snapshot early if its log is full', () => {
    const limits = { uncompactedEntries: 40, reservedEntries: 8 };
    const alone = new Alone({ snapshotEveryEntries: 1_000, limits }).lead();
    const session = alone.open();
    for (let number = 1; number <= 200; number += 1) {
      alone.put(session, number);
      alone.settle();
    }
    expect(alone.sent.filter((message) => message.type === 'refusal')).toEqual([]);
    expect(alone.all('snapshotTaken').length).toBeGreaterThan(3);
  });

  test.each([false, true])('makes room in a log that filled up during a snapshot (crash: %s)', (crashes) => {
    const limits = { uncompactedEntries: 40, reservedEntries: 8 };
    const options = { snapshotEveryEntries: 5, entriesKeptBehindSnapshot: 10, snapshotSliceBytes: 1, limits };
    const alone = new Alone(options).lead();
    const session = alone.open();
    const put = (number: number) => {
      alone.put(session, number);
      alone.settle();
      return alone.sent.at(-1);
    };
    for (let number = 1; number <= 40; number += 1) put(number);
    alone.wait(1_000_000);
    expect(put(41)).toMatchObject({ code: 'LOG_FULL' });
    if (crashes) {
      for (let i = 0; i < 1_000 && alone.all('snapshotTaken').length < 2; i += 1) alone.wait(1_001);
      alone.restart(alone.disk.afterPowerCut(loseAll));
      alone.lead().wait(100_000);
      expect(put(41)).toMatchObject({ code: 'LOG_FULL' });
    }
    alone.wait(1_000_000);
    expect(put(41)).toMatchObject({ type: 'reply' });
  });

  test('loses nothing in a power cut after any slice', () => {
    for (let slices = 0, isOver = false; !isOver; slices += 1) {
      const options = { snapshotEveryEntries: 5, entriesKeptBehindSnapshot: 1, snapshotSliceBytes: 8 };
      const alone = new Alone(options).lead();
      const session = alone.open();
      for (let number = 1; number <= 6; number += 1) {
        alone.put(session, number);
        alone.settle();
      }
      const { digest } = alone.replica.status;
      expect([alone.all('snapshotBegun').length, alone.all('snapshotTaken').length]).toEqual([1, 0]);
      alone.wait(slices * 1_000);
      isOver = (alone.replica.describe() as { log: { base: number } }).log.base > 0;
      alone.restart(alone.disk.afterPowerCut(loseAll));
      expect(alone.lead().replica.status.digest, 'the log is applied in slices').not.toBe(digest);
      alone.wait(100_000);
      expect(alone.replica.status.digest).toBe(digest);
      expect(slices).toBeLessThan(100);
    }
  });

  test('refuses limits with which it could not work', () => {
    const limits = { uncompactedEntries: 400 };
    expect(() => new Alone({ limits })).toThrow(/BAD_CONFIGURATION: 400 uncompacted entries/);
    expect(() => new Alone({ limits: { batchEntries: 0 } })).toThrow(/BAD_CONFIGURATION/);
    expect(() => new Alone({ limits: { pendingProposals: 16 } })).toThrow(/BAD_CONFIGURATION/);
    for (const rhoPpm of [1_000_000, -1, Number.NaN]) {
      expect(() => new Alone({ leaseReads: true, rhoPpm })).toThrow(/BAD_CONFIGURATION: a drift of/);
    }
    for (const none of [
      'windowBytes',
      'snapshotChunkBytes',
      'snapshotWindowChunks',
      'uncommittedBytes',
      'pendingReads',
    ]) {
      for (const value of [0, NaN]) {
        expect(() => new Alone({ limits: { [none]: value } })).toThrow(/BAD_CONFIGURATION/);
      }
    }
    expect(() => new Alone({ limits: { snapshotChunkBytes: 3_000_000 } })).toThrow(/does not fit a message/);
  });

  test('stops with LOG_CORRUPT if a durable record is damaged', () => {
    const alone = new Alone().lead();
    const session = alone.open();
    alone.put(session, 1);
    alone.settle();
    alone.put(session, 2);
    alone.settle();
    const [segment] = alone.disk.list('0').filter((name) => name.startsWith('segment'));
    const disk = alone.disk.afterPowerCut(loseAll);
    const bytes = disk.bytesOf(`0/${segment!}`);
    bytes[150] = bytes[150]! ^ 1;
    alone.restart(disk);
    expect(alone.all('stopped')).toMatchObject([{ code: 'LOG_CORRUPT' }]);
    alone.replica.receive(1, { type: 'hello', nonce: 8 });
    expect(alone.sent.at(-1)).not.toMatchObject({ nonce: 8 });
  });

  test('proposes the expiry of a session that is not renewed', () => {
    const alone = new Alone().lead();
    const session = alone.open();
    alone.wait(31_000_000);
    alone.put(session, 1);
    alone.settle();
    expect(alone.sent.at(-1)).toMatchObject({ value: { error: 'SESSION_NOT_OPEN' } });
  });

  test.each([
    ['is paused', 60_000_000],
    ['cannot commit', 50_000],
  ])('does not count the time in which it %s against a session', (_, stepUs) => {
    const alone = new Alone().lead();
    alone.open();
    alone.wait(10_000_000);
    alone.request({ kind: 'keepAlive', session: 99 });
    for (let us = 0; us < 60_000_000; us += stepUs) {
      alone.now += stepUs;
      alone.replica.wake(0);
    }
    alone.wait(18_000_000);
    expect(alone.all('sessionEnded')).toEqual([]);
    alone.wait(3_000_000);
    expect(alone.all('sessionEnded')).toHaveLength(1);
  });

  test('applies only commands that its machine has decoded, also expiries', () => {
    const alone = new Alone({ machine: () => new Wrapping() }).lead();
    const session = alone.open();
    alone.wait(31_000_000);
    expect(alone.all('sessionEnded')).toHaveLength(1);
    expect(session).toBe(2);
  });

  test('refuses without decoding the command if it cannot accept any', () => {
    let looks = 0;
    class Looking extends Wrapping {
      override encode(command: unknown): Uint8Array {
        looks += 1;
        return super.encode(command);
      }
    }
    const alone = new Alone({ machine: () => new Looking() });
    alone.settle();
    alone.request({ kind: 'keepAlive', session: 1 });
    expect(alone.sent.at(-1)).toMatchObject({ code: 'NOT_LEADER' });
    expect(looks).toBe(0);
  });
});

/** The machine with its own form of decoded commands. */
class Wrapping implements Machine {
  readonly #machine = createMachine();

  apply(index: number, command: unknown, effects: Effects): Applied {
    return this.#machine.apply(index, (command as { readonly decoded: unknown }).decoded, effects);
  }
  decode(body: Uint8Array): unknown {
    return { decoded: this.#machine.decode(body) };
  }
  isReserved(command: unknown): boolean {
    return this.#machine.isReserved((command as { readonly decoded: unknown }).decoded);
  }
  encode(command: unknown): Uint8Array {
    return this.#machine.encode(command);
  }
  expire(due: readonly DueDeadline[]): unknown {
    return this.#machine.expire(due);
  }
  read(operation: unknown): unknown {
    return this.#machine.read(operation);
  }
  digest(): number {
    return this.#machine.digest();
  }
  snapshot(): Uint8Array {
    return this.#machine.snapshot();
  }
  restore(bytes: Uint8Array, deadlines: DeadlineSink): void {
    this.#machine.restore(bytes, deadlines);
  }
  describe(): string {
    return '';
  }
}

test('a replica knows its leader', () => {
  expect(new Alone({}).lead().replica.leader).toBe(0);
});

test('a request that is too long for an entry is refused', () => {
  const alone = new Alone({ sizes: { ...usualSizes, entryBytes: 100 } }).lead();
  const op = { f: 'put', key: 'k', value: 'x'.repeat(101) };
  alone.request({ kind: 'request', session: alone.open(), number: 1, floor: 0, ranges: [], op });
  expect(alone.sent.at(-1)).toMatchObject({ type: 'refusal', code: 'ENTRY_TOO_LARGE' });
});
