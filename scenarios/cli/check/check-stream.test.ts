/** Histories that are checked while they come, and files that are too large to be kept. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { set } from '../../../properties/history/linearizability/models/collections/set.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { modelNamed } from '../../../properties/history/linearizability/models-by-name.ts';
import { checkHistoryFile } from './check-file.ts';
import { checkStream } from './check-stream.test-support.ts';
import type { CheckedHistory, HistoryCheckOptions } from './check-operations.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-stream-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const guessed: HistoryCheckOptions = { named: null, maxStates: undefined, howFar: false, onProgress() {} };
const by = (model: AnyModel): HistoryCheckOptions => ({ ...guessed, named: { model, file: null } });
const registers = by(modelNamed('cas-register'));

/** Operations one after another: `w x 1`, `r x 1`; what is read is what was answered. */
function lines(...operations: readonly string[]): string[] {
  return operations.flatMap((text) => {
    const [f, key, number] = text.split(' ');
    const value = Number(number);
    const asked = f === 'w' ? { f: 'write', key, value } : { f: 'read', key };
    return [
      JSON.stringify({ type: 'invoke', process: 0, ...asked }),
      JSON.stringify({ type: 'ok', process: 0, value: f === 'w' ? null : value }),
    ];
  });
}

const call = (f: string, asked: unknown, answer: unknown): string[] => [
  JSON.stringify({ type: 'invoke', process: 0, f, value: asked }),
  JSON.stringify({ type: 'ok', process: 0, value: answer }),
];

/** Only its last answer shows that this register has versions. */
const lateVersion = [
  ...Array.from({ length: 600 }, (_, i) => call('write', i, undefined)).flat(),
  ...call('read', null, { version: 600, value: 599 }),
];

const going = new AbortController().signal;
const utf8 = new TextEncoder();

/** A source that gives these lines one by one and then, unless `ends`, calls `onWait` and waits for ever. */
async function* source(all: readonly string[], ends: boolean, onWait: () => void): AsyncIterable<Uint8Array> {
  for (const line of all) yield await Promise.resolve(utf8.encode(`${line}\n`));
  if (!ends) await new Promise(() => setImmediate(onWait));
}

function streamed(
  all: readonly string[],
  options = registers,
  { ends = true, keepMax = 100, stop = going, onWait = () => {} } = {},
): Promise<CheckedHistory> {
  return checkStream('-', source(all, ends, onWait), options, () => {}, stop, keepMax);
}

describe('a history that comes in', () => {
  test('is linearizable if it is when it ends', async () => {
    expect(await streamed(lines('w x 1', 'r x 1', 'w y 2', 'r y 2'))).toMatchObject({
      model: 'cas-register',
      cut: null,
      streamed: { decided: 4 },
      result: { verdict: 'ok', operations: 4 },
      counts: { total: 4, ok: 4, failed: 0, unknown: 0, processes: 1, notChecked: 0 },
    });
  });

  test('is refused as soon as that is certain, with the reason, though more may come', async () => {
    const checked = await streamed(lines('w x 1', 'w x 2', 'r x 1'), registers, { ends: false });
    expect(checked).toMatchObject({
      cut: 'violation',
      streamed: null,
      result: { verdict: 'violation', history: [{ id: 0 }, { id: 1 }, { id: 2 }] },
    });
    expect(checked.result).toHaveProperty(
      'reason',
      'Process 0’s “read x” returned 1, though it began after process 0’s “write x = 2” had returned ok',
    );
  });

  test('is refused without the reason where there is too much to keep', async () => {
    expect(
      await streamed(lines('w x 1', 'w x 2', 'r x 1'), registers, { ends: false, keepMax: 1 }),
    ).toMatchObject({
      cut: 'violation',
      streamed: { decided: 2 },
      result: { verdict: 'violation', key: 'x', operation: { id: 2 }, possible: ['2'], history: [{ id: 2 }] },
    });
  });

  test('is checked up to where it is interrupted, in the middle of a line too', async () => {
    const stop = new AbortController();
    const output = [
      ...lines('w x 1', 'r x 1'),
      '{"type":"invoke","process":0,"f":"write","key":"x","value":2}',
    ];
    const checked = await streamed(output, registers, {
      ends: false,
      stop: stop.signal,
      onWait: () => stop.abort(),
    });
    expect(checked).toMatchObject({
      cut: 'interrupted',
      result: { verdict: 'ok' },
      counts: { total: 3, ok: 2, unknown: 1 },
    });
  });

  test('is checked at its end by a model that has to know all of it, and where it is told in any order', async () => {
    const adds = [
      '{"type":"invoke","process":0,"f":"add","value":1}',
      '{"type":"ok","process":0,"value":true}',
      '{"type":"invoke","process":0,"f":"contains","value":1}',
      '{"type":"ok","process":0,"value":false}',
    ];
    expect(await streamed(adds, by(set as AnyModel))).toMatchObject({
      cut: null,
      streamed: null,
      result: { verdict: 'violation' },
    });
    const whole = [
      '{"id":1,"process":1,"op":{"f":"read"},"invokedAt":3,"completedAt":4,"value":7}',
      '{"id":0,"process":0,"op":{"f":"write","value":7},"invokedAt":1,"completedAt":2}',
    ];
    expect(await streamed(whole, guessed)).toMatchObject({ streamed: null, result: { verdict: 'ok' } });
  });

  test('is guessed from what came first, and of nothing else afterwards', async () => {
    const reads = Array.from({ length: 300 }, (_, i) => [`w x ${i}`, `r x ${i}`]).flat();
    expect(await streamed(lines(...reads), guessed, { keepMax: 10 })).toMatchObject({
      model: 'cas-register',
      modelFrom: 'guess',
      streamed: { decided: 600 },
      result: { verdict: 'ok' },
    });
    const other = '{"type":"invoke","process":1,"f":"enqueue","value":1}';
    await expect(streamed([...lines(...reads), other], guessed)).rejects.toThrow(
      'standard input does not say which model it belongs to',
    );
    await expect(streamed([other.replace('enqueue', 'vote')], guessed)).rejects.toThrow('it has vote');
  });

  test('is checked by another model if a late answer contradicts the guess', async () => {
    expect(await streamed(lateVersion, guessed, { keepMax: 1_000 })).toMatchObject({
      model: 'versioned-register',
      result: { verdict: 'ok' },
    });
    await expect(streamed(lateVersion, guessed, { keepMax: 300 })).rejects.toThrow('a versioned-register');
  });

  test('of a queue ends at an early violation, and is checked as a whole if it is long', async () => {
    const queues = by(modelNamed('queue'));
    const wrong = [...call('enqueue', 1, 1), ...call('dequeue', null, 2)];
    expect(await streamed(wrong, queues, { ends: false })).toMatchObject({ cut: 'violation' });
    const long = Array.from({ length: 6_000 }, (_, i) => call('enqueue', i, i)).flat();
    expect(await streamed([...long, ...call('dequeue', null, 0)], queues)).toMatchObject({
      streamed: null,
      result: { verdict: 'ok', states: 0 },
    });
  });

  test('counts the pairs that it has held back if it is interrupted', async () => {
    const stop = new AbortController();
    const options = { ends: false, stop: stop.signal, onWait: () => stop.abort() };
    const checked = await streamed(call('write', [1, 2], [1, 2]), registers, options);
    expect(checked).toMatchObject({ cut: 'interrupted', counts: { total: 1 } });
  });

  test('of another kind than the model is not told linearizable', async () => {
    const others = lines('w x 1').map((line) => line.replace('write', 'put'));
    await expect(streamed(others)).rejects.toThrow(
      'standard input has no operation that the model cas-register knows (put)',
    );
    expect(await streamed([...others, ...lines('w x 1', 'r x 1')])).toMatchObject({
      counts: { notChecked: 1 },
      warning: 'The responses to put were not checked, because the model cas-register has no such operation.',
    });
  });

  test('with nothing in it is bad input', async () => {
    await expect(streamed([])).rejects.toThrow('standard input: it contains no event');
    const stopped = AbortSignal.abort();
    await expect(streamed([], registers, { ends: false, stop: stopped })).rejects.toThrow(
      'standard input: it contains no operation of a client',
    );
  });
});

describe('a file of more operations than are kept', () => {
  const written = (name: string, all: readonly string[]): string => {
    writeFileSync(join(folder, name), `${all.join('\n')}\n`);
    return join(folder, name);
  };
  const long = ['w x 1', 'w y 1', 'w x 2', 'r y 1', 'r x 1', 'w y 5', 'r y 5'];

  test('is checked while it is read, and what a violation is about is read again for the reason', () => {
    const file = written('wrong.jsonl', lines(...long));
    const whole = checkHistoryFile(file, guessed);
    const large = checkHistoryFile(file, guessed, (operations) => operations > 3);
    expect(whole).toMatchObject({ cut: null, streamed: null, counts: { total: 7 } });
    expect(large).toMatchObject({ cut: 'violation', modelFrom: 'guess', counts: { total: 5 } });
    expect(large.result).toMatchObject({
      verdict: 'violation',
      reason:
        'Process 0’s “read x” returned 1, though it began after process 0’s “write x = 2” had returned ok',
    });
    expect({ ...large.result, states: 0 }).toEqual({ ...whole.result, states: 0 });
  });

  test('is linearizable if it is when read to its end', () => {
    const file = written('right.jsonl', lines(...long.filter((text) => text !== 'r x 1')));
    expect(checkHistoryFile(file, guessed, (operations) => operations > 3)).toMatchObject({
      cut: null,
      streamed: { decided: 6 },
      result: { verdict: 'ok' },
    });
  });

  test('gets the model that fits all of it', () => {
    // The file is read in parts of 64 KiB, and the first one is too large to keep.
    const file = written('late.jsonl', [' '.repeat(30_000), ...lateVersion]);
    expect(checkHistoryFile(file, guessed, (operations) => operations > 3)).toMatchObject({
      model: 'versioned-register',
      streamed: { decided: 601 },
      result: { verdict: 'ok' },
    });
  });

  test('is kept all the same if it ends with a drain', () => {
    const all = Array.from({ length: 1_000 }, (_, i) => i);
    const file = written('drain.jsonl', [
      ...all.flatMap((i) => call('enqueue', i, i)),
      ...call('drain', null, all),
    ]);
    expect(
      checkHistoryFile(file, by(modelNamed('queue')), (operations) => operations > 3).result.verdict,
    ).toBe('ok');
  });

  test('is kept all the same where the model has to know all of it', () => {
    const adds = Array.from({ length: 6 }, (_, value) => [
      `{"type":"invoke","process":0,"f":"add","value":${value}}`,
      '{"type":"ok","process":0,"value":true}',
    ]).flat();
    expect(
      checkHistoryFile(written('set.jsonl', adds), by(set as AnyModel), (operations) => operations > 3),
    ).toMatchObject({
      streamed: null,
      result: { verdict: 'ok' },
      counts: { total: 6 },
    });
  });
});
