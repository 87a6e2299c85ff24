import { expect, test } from 'vitest';
import type { RecordedFault } from '../../properties/run/run-record.ts';
import { timelineSentence } from '../timeline/step.ts';
import { callsOfTimeline } from './calls-of-timeline.ts';
import { faultEntries } from './log/faults.ts';
import { logOf } from './log/log.ts';
import { programTimeline } from './program-timeline.ts';
import { RecordedServices } from './recorded-services.test-support.ts';

function timelineOf(run: RecordedServices, about?: { order: number }) {
  const finding = run.fails('wrong', about);
  const record = run.record();
  const log = logOf(record, finding);
  const { timeline } = programTimeline(record, log, finding);
  return {
    timeline,
    sentences: timeline.map((step) => timelineSentence(step, record)),
    calls: callsOfTimeline(record, log, finding),
  };
}

function pay(run: RecordedServices, order: number, work: (cause: string) => void): void {
  const call = run.call({ f: 'pay', order });
  const cause = run.ask('client', 'shop', `POST /pay/${order}`, { cause: call });
  work(cause);
  run.answer('client', 'shop', cause, '200 OK');
  run.returns(call);
}

test('a request has an arrow, which also carries its response once the two are joined', () => {
  const run = new RecordedServices('shop', 'client');
  pay(run, 7, () => {});
  const arrows = timelineOf(run).timeline.flatMap(({ arrow }) => arrow ?? []);
  expect(arrows).toEqual([{ from: 1, to: 0, kind: 'request', text: 'POST /pay/7 → 200 OK' }]);
});

test('of many notes of Raft, a timeline keeps those of the entry, its leaders, and the crash', () => {
  const run = new RecordedServices('a', 'b', 'client');
  const lead = (host: string, term: number) => {
    run.notes(host, { name: 'raft.leads', group: null, term });
    const applied = Array.from({ length: 100 }, (_, index) => {
      const entry = { index, term, command: host };
      run.notes(host, { name: 'raft.appended', group: null, entries: [entry] });
      run.print(host, `round ${index}`);
      return run.notes(host, { name: 'raft.applied', group: null, ...entry });
    });
    run.happens(host, 'crashed');
    return applied[50]!;
  };
  const evidence = [lead('a', 1), lead('b', 2)];
  const finding = { ...run.fails('wrong', { entry: 50 }), evidence };
  const record = run.record();
  const { timeline } = programTimeline(record, logOf(record, finding), finding);
  expect(timeline.map((step) => timelineSentence(step, record))).toEqual(
    [
      /^a .*term 1$/,
      /^a appended entry 50/,
      /^a applied entry 50/,
      /^a crashed/,
      /^b .*term 2$/,
      /^b appended entry 50/,
      /^b applied entry 50/,
    ].map((words): unknown => expect.stringMatching(words)),
  );
});

test('a small run is shown whole: polling is folded with its count, and twice is not', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  pay(run, 7, (cause) => {
    for (let i = 0; i < 12; i += 1) run.ask('shop', 'redis', 'GET lock', { cause, answer: 'taken' });
    for (const answer of ['1', '2'])
      run.ask('shop', 'redis', 'RPUSH paid 7', { cause, answer, used: { paid: [null, answer] } });
    run.print('shop', 'paid');
  });
  const { sentences, timeline } = timelineOf(run);
  expect(sentences).toEqual([
    'client called pay(order: 7)',
    'shop got from client: POST /pay/7',
    expect.stringMatching(/^redis answered shop: GET lock → taken\. Again 11 times, until /),
    'redis answered shop: RPUSH paid 7 → 1',
    'redis answered shop: RPUSH paid 7 → 2. This was the second time',
    'shop printed: paid',
    'shop answered client: POST /pay/7 → 200 OK',
    'client returned from pay()',
    'client found: wrong',
  ]);
  expect(timeline.filter(({ decides, skipped }) => decides ?? skipped)).toEqual([]);
});

test('polls are not folded across hosts, nor across a restart', () => {
  const run = new RecordedServices('redis', 'a', 'b', 'client');
  const poll = (host: string, times: number): void => {
    for (let i = 0; i < times; i += 1) run.ask(host, 'redis', 'GET lock', { answer: 'taken' });
  };
  poll('a', 3);
  poll('b', 4);
  run.happens('a', 'started');
  poll('a', 5);
  expect(timelineOf(run).sentences.map((one) => one.replace(/, until .*/, ''))).toEqual([
    'redis answered a: GET lock → taken. Again 2 times',
    'redis answered b: GET lock → taken. Again 3 times',
    'redis answered a: GET lock → taken. Again 4 times',
    'client found: wrong',
  ]);
});

test('a long run shows the calls about the value, and counts what it leaves out', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  for (let order = 100; order < 130; order += 1)
    pay(run, order, (cause) => run.ask('shop', 'redis', `GET paid:${order}`, { cause, answer: 'nil' }));
  const { sentences, timeline, calls } = timelineOf(run, { order: 110 });
  expect(
    sentences.slice(0, -1).every((one) => /110|returned/.test(one)),
    sentences.join('\n'),
  ).toBe(true);
  expect(timeline.map(({ skipped }) => skipped ?? 0)).toEqual([50, 0, 0, 0, 0, 95]);
  expect(calls.ids).toEqual([11]);
});

test('a call with more different steps than fit keeps 25, and the count of the others', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  pay(run, 7, () => {
    for (let i = 0; i < 40; i += 1) run.print('shop', 'x'.repeat(i + 1));
  });
  const { timeline } = timelineOf(run);
  expect(timeline).toHaveLength(25);
  expect(timeline.reduce((sum, { skipped = 0 }) => sum + skipped, 0)).toBeGreaterThanOrEqual(17);
});

test('a write that replaces what its sender has not seen says so', () => {
  const run = new RecordedServices('redis', 'shop', 'client');
  pay(run, 7, (cause) => {
    run.ask('shop', 'redis', 'GET n', { cause, answer: '3', used: { n: ['3', '3'] } });
    run.ask('shop', 'redis', 'SET n 4', { cause, answer: 'OK', used: { n: ['9', '4'] } });
  });
  expect(timelineOf(run).sentences).toContain(
    'redis answered shop: SET n 4 → OK. It replaced 9, though the sender had last seen 3',
  );
});

test.each<[string, Partial<RecordedFault>, string]>([
  ['wall-jump', { args: { deltaUs: 686_000 } }, "shop's clock jumped 686 ms ahead"],
  ['drift', { args: { deltaPpm: -1_200 } }, "shop's clock ran 1,200 ppm slower"],
  ['slow', { args: { amount: 77_959 } }, 'the links of shop took 78 ms longer'],
  ['lossy', { args: { amount: 250_000 } }, 'the links of shop lost 25 % of their packets'],
  ['disk-full', { args: { roomBytes: 2_000 } }, 'the disk of shop had room for only 2,000 more bytes'],
  [
    'partition',
    {
      cut: [
        [1, 0],
        [0, 1],
        [1, 2],
        [2, 1],
      ],
    },
    'the network was cut between shop and [redis, client]',
  ],
  ['partition-one-way', { cut: [[1, 0]] }, 'the network was cut one way from shop to redis'],
  ['own', { args: { size: 3 } }, 'the fault own (size 3) hit shop'],
])('the fault %s has its amount', (fault, more, words) => {
  const record = new RecordedServices('redis', 'shop', 'client').record();
  const faults = [{ fault, hosts: [1], seq: 1, fromUs: 500_000, toUs: 1_700_000, cut: null, ...more }];
  expect(faultEntries({ ...record, faults })[0]!.text).toBe(`${words} for 1.2 s, until 1.700 s`);
});
