/**
 * One history in all formats that can express it has one verdict, whatever the model: small random histories,
 * checked as they are, then written, read back and checked again. Half of the answers are guesses, so that
 * some histories hold and others do not.
 */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { checkLinearizable } from '../linearizability/check.ts';
import type { ModelName } from '../linearizability/models-by-name.ts';
import { modelNamed, modelNames } from '../linearizability/models-by-name.ts';
import { Draws } from '../linearizability/random-history.test-support.ts';
import { HistoryError } from './history-error.ts';
import type { HistoryFormat } from './history-event.ts';
import { parseHistory } from './parse-history.ts';
import { writeHistory } from './write-history.ts';
import { EdnParser, firstValue } from './edn/edn-parser.ts';
import { LookAlikes } from './edn/edn-look-alikes.ts';
import { historyLimits } from './limits.ts';

/** A request, and its possible answers. */
type RequestWithAnswers = readonly [op: object, ...answers: readonly unknown[]];

const values = [1, 2];
const put = (f: string, ...answers: readonly unknown[]): RequestWithAnswers[] =>
  values.map((value) => [{ f, value }, ...answers]);
const cas: RequestWithAnswers[] = [
  [{ f: 'cas', from: 1, to: 2 }, true, false],
  [{ f: 'cas', from: 2, to: 1 }, true, false],
];
const held: RequestWithAnswers[] = [
  [{ f: 'acquire' }, true, false],
  [{ f: 'release' }, true, false],
];
const standing = [
  { siblings: [], context: { clock: [] } },
  { siblings: [{ actor: 'x', counter: 1, value: 1 }], context: { clock: [['x', 1]] } },
];

const calls: { readonly [name in ModelName]: readonly RequestWithAnswers[] } = {
  register: [
    [
      { f: 'get', key: 'a' },
      { value: null, version: 0 },
      { value: 1, version: 1 },
    ],
    [{ f: 'put', key: 'a', value: 1 }, { version: 1 }, { version: 2 }],
    [
      { f: 'cas', key: 'a', version: 1, value: 1 },
      { done: true, version: 2 },
    ],
  ],
  siblings: [
    [{ f: 'getSiblings', key: 'a' }, ...standing],
    [{ f: 'putSiblings', key: 'a', actor: 'x', value: 1 }, ...standing],
  ],
  lock: [
    [{ f: 'acquire', lock: 'a', holder: 'x', waitUs: 0 }, { token: 1, ttlUs: 9, count: 1 }, { busy: true }],
    [
      { f: 'release', lock: 'a', holder: 'x', token: 1 },
      { released: true, count: 0 },
    ],
  ],
  barrier: [
    [
      { f: 'createBarrier', barrier: 'b' },
      { creation: 1, generation: 1 },
      { creation: 1, generation: 0 },
    ],
  ],
  'cas-register': [[{ f: 'read' }, null, ...values], ...put('write', null), ...cas],
  'versioned-register': [
    [{ f: 'read' }, {}, { version: 1, value: 1 }, { version: 2, value: 1 }],
    ...put('write', null, { version: 1 }, { version: 2 }),
    ...cas,
  ],
  kv: [
    [{ f: 'get', key: 'a' }, '', 'x', 'xx'],
    [{ f: 'put', key: 'a', value: 'x' }, null],
    [{ f: 'append', key: 'a', value: 'x' }, null],
  ],
  transactions: [
    [{ f: 'txn', ops: [['w', 'a', 1]] }, [['w', 'a', 1]]],
    [{ f: 'txn', ops: [['r', 'a', null]] }, [['r', 'a', null]], [['r', 'a', 1]]],
  ],
  counter: [[{ f: 'read' }, 0, 1, 2], ...put('add', null), ...put('addAndGet', 1, 2, 3)],
  set: [[{ f: 'read' }, [], [1], [1, 2]], ...put('add', true, null), ...put('contains', true, false)],
  queue: [[{ f: 'dequeue' }, null, ...values], ...put('enqueue', null)],
  'unordered-queue': [[{ f: 'dequeue' }, null, ...values], ...put('enqueue', null)],
  stack: [[{ f: 'pop' }, null, ...values], ...put('push', null)],
  mutex: held,
  'owned-mutex': held,
  'reentrant-mutex': held,
  semaphore: held,
  'fenced-mutex': [
    [{ f: 'acquire' }, 1, 2, false],
    [{ f: 'release' }, true, false],
  ],
  'leased-lock': [
    [{ f: 'acquire', leaseUs: 3 }, true, false],
    [{ f: 'release' }, true, false],
  ],
  etcd: [
    [{ f: 'range', key: 'a' }, ...[1, 2].map((revision) => ({ revision, kvs: [], count: 0 }))],
    [{ f: 'compact', revision: 1 }, {}, { error: 'compacted' }],
  ],
};

const anyOf = <T>(draws: Draws, all: readonly T[]): T => all[draws.below(all.length)]!;

/** A few operations of three processes, with one key or none. */
function drawn(draws: Draws, name: ModelName): readonly Operation[] {
  const history: Operation[] = [];
  const open = new Map<number, { readonly place: number; readonly answers: readonly unknown[] }>();
  const isKeyed = ['cas-register', 'queue', 'counter', 'mutex'].includes(name) && draws.chance(40);
  for (let at = 1; at <= 10; at += 1) {
    const process = draws.below(3);
    const running = open.get(process);
    if (running === undefined) {
      const [op, ...answers] = anyOf(draws, calls[name]);
      open.set(process, { place: history.length, answers });
      history.push({
        id: history.length,
        process,
        op: isKeyed ? { ...op, key: draws.below(2) } : op,
        invokedAt: at,
        completedAt: Infinity,
        outcome: 'info',
        value: undefined,
        place: 0,
        invokedUs: at,
        completedUs: Infinity,
      });
      continue;
    }
    open.delete(process);
    const { place, answers } = running;
    const outcome = anyOf(draws, ['ok', 'ok', 'ok', 'ok', 'fail', 'info'] as const);
    if (outcome === 'info') continue;
    history[place] = {
      ...history[place]!,
      outcome,
      completedAt: at,
      completedUs: at,
      value: outcome === 'ok' ? anyOf(draws, answers) : undefined,
    };
  }
  return history;
}

/** The events of a history in EDN, if `f`, `value` and an error are enough for them. */
interface HistoryEvent {
  readonly process: string;
  readonly type: string;
  readonly f: string;
  readonly value: string;
  readonly error: string | undefined;
}
const simple =
  /^\{:process (\d+), :type :(\w+), :f :([\w-]+), :value (.*?)(?:, :error (:[\w-]+))?(?:, :time \d+)?, :index \d+\}$/;

function eventsIn(edn: string): readonly HistoryEvent[] | null {
  const events = edn.trim().split('\n').slice(1);
  if (events.some((event) => / :(op|answer|also) /.test(event))) return null;
  return events.map((event) => {
    const [, process, type, f, value, error] = simple.exec(event)!;
    return { process: process!, type: type!, f: f!, value: value!, error };
  });
}

const textLine = ({ process, type, f, value, error }: HistoryEvent): string =>
  `${process}\t:${type}\t:${f}\t${value}${error === undefined ? '' : `\t${error}`}\n`;
const jsonLine = ({ process, type, f, value, error }: HistoryEvent): string => {
  const said = firstValue(new EdnParser(historyLimits), value, new LookAlikes());
  return `${JSON.stringify({ type, process: Number(process), f, value: said, error })}\n`;
};

/** A history as other tools write it. */
const converted: { readonly [title: string]: (event: HistoryEvent) => string } = {
  'history.txt': textLine,
  'jepsen.log': (event) => `INFO [jepsen worker 1] jepsen.util: ${textLine(event)}`,
  'JSON Lines': jsonLine,
  'JSON from Jepsen': (event) => jsonLine({ ...event, type: `:${event.type}` }),
  'EDN of others': ({ process, type, f, value, error }) =>
    `{:type :${type}, :process ${process}, :f :${f}, :value ${value}${error === undefined ? '' : `, :error ${error}`}}\n`,
};

/** The history in each format that can express it. */
function inFormats(
  name: ModelName,
  operations: readonly Operation[],
): readonly (readonly [title: string, text: string])[] {
  const written = (['json-lines', 'jepsen-edn', 'porcupine'] satisfies HistoryFormat[]).flatMap((format) => {
    try {
      return [[format, writeHistory(operations, format)] as const];
    } catch (error) {
      if (error instanceof HistoryError && error.code === 'NOT_WRITABLE') return [];
      throw error;
    }
  });
  // Other formats cannot express these.
  const run = name === 'siblings' ? null : eventsIn(writeHistory(operations, 'jepsen-edn'));
  if (run === null) return written;
  const texts = Object.entries(converted).map(([title, line]) => [title, run.map(line).join('')] as const);
  return [...written, ...texts];
}

describe('a history has the same verdict in all formats that can express it', () => {
  test.each(modelNames)('%s', (name) => {
    const model = modelNamed(name);
    const draws = new Draws(modelNames.indexOf(name) + 1);
    const verdicts = { ok: 0, violation: 0, undecided: 0 };
    const formats = new Set<string>();
    for (let i = 0; i < 60; i += 1) {
      const operations = drawn(draws, name);
      const { verdict } = checkLinearizable(model, operations);
      verdicts[verdict] += 1;
      const keyed = operations.every(({ op }) => 'key' in (op as object));
      for (const [title, text] of inFormats(name, operations)) {
        if (text === '') continue;
        formats.add(title);
        const read = parseHistory(text, title === 'porcupine' ? {} : { keyed, strictCas: true });
        expect([title, text, checkLinearizable(model, read.operations).verdict]).toEqual([
          title,
          text,
          verdict,
        ]);
      }
    }
    expect(verdicts.ok).toBeGreaterThan(2);
    expect(verdicts.violation).toBeGreaterThan(2);
    expect(formats.size).toBeGreaterThan(1);
  });
});
