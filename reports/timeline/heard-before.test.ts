import { expect, test } from 'vitest';
import { RecordBuilder } from '../../properties/run/run-record.test-support.ts';
import { timelineSentence } from './step.ts';
import { buildTimeline } from './timeline.ts';

/** Each observation is a step of its host. The property fails at the last one. */
function timelineOf(
  fill: (run: RecordBuilder) => number,
  heardKinds: readonly string[] = ['decided', 'acked', 'read'],
  failing?: { kind: string; tx: string },
) {
  const run = new RecordBuilder(3, 3);
  const last = fill(run);
  const record = run.record();
  const [at, seq, node] = [record.steps.at[last]!, record.steps.seq[last]!, record.steps.host[last]!];
  const evidence = [{ at, node, text: 'failed', ...(failing && { observation: failing }) }];
  const finding = {
    property: 'own',
    message: '',
    at,
    seq,
    nodes: [node],
    evidence,
    detail: { kind: 'heard', heardKinds },
  } as const;
  return buildTimeline(record, finding).map((step) => timelineSentence(step, record));
}

const decides = (run: RecordBuilder, host: number, tx: string, outcome: string) =>
  run.step(host, { observed: [{ kind: 'decided', tx, outcome }] });

function split(run: RecordBuilder) {
  decides(run, 1, 't1', 'commit');
  for (let tx = 2; tx < 30; tx += 1) decides(run, 1, `t${tx}`, 'abort');
  return decides(run, 2, 't1', 'abort');
}

test('the observation with the rarest shared value is shown, however early it came', () => {
  expect(timelineOf(split)).toContain('n1 emitted the observation "decided": tx t1, outcome commit');
});

test('observations of a kind that the property does not hear are left out', () => {
  expect(timelineOf(split, ['acked']).join()).not.toContain('commit');
});

test('many reads of a key do not hide its last write', () => {
  const timeline = timelineOf((run) => {
    run.step(0, { observed: [{ kind: 'acked', key: 'a', value: 7 }] });
    for (let i = 0; i < 9; i += 1) run.step(0, { observed: [{ kind: 'read', key: 'a', value: 7 }] });
    return run.step(1, { observed: [{ kind: 'read', key: 'a', value: 5 }] });
  });
  expect(timeline).toContain('n0 emitted the observation "acked": key a, value 7');
});

test('what the same step emits after the failing observation does not count', () => {
  const decided = (tx: string) => ({ kind: 'decided', tx });
  const fill = (run: RecordBuilder) => {
    for (let tx = 1; tx < 9; tx += 1) run.step(1, { observed: [decided(`t${tx}`)] });
    return run.step(2, { observed: [decided('t1'), decided('t8')] });
  };
  expect(timelineOf(fill, ['decided'], decided('t1'))).toContain(
    'n1 emitted the observation "decided": tx t1',
  );
});

test('a message that a host of the conflict heard late is shown', () => {
  const timeline = timelineOf((run) => {
    const [older, newer] = [run.send(run.step(0), 2), run.send(run.step(0), 2)];
    run.step(2, { message: newer, text: '0>2 #2 "new"' });
    run.step(2, { message: older, text: '0>2 #1 "old"' });
    return split(run);
  });
  expect(timeline).toContain('n2 heard from n0 late, after a newer message: "old"');
});

test('a crash of the sender of a message that the conflict heard is shown', () => {
  const timeline = timelineOf((run) => {
    decides(run, 1, 't1', 'commit');
    run.step(0, { kind: 'crash', observed: [{ kind: 'crashed', power: true }] });
    run.step(2, { message: run.send(run.step(0), 2, 'abort'), text: '0>2 #1 {"tx":"t1"}' });
    return decides(run, 2, 't1', 'abort');
  });
  expect(timeline).toContain('n0 lost power');
});

test('without a shared value, the last observations are shown', () => {
  const timeline = timelineOf((run) => {
    for (let tx = 1; tx < 9; tx += 1) decides(run, 1, `t${tx}`, 'commit');
    return decides(run, 2, 't9', 'abort');
  });
  expect(timeline.join().match(/t\d(?=, outcome commit)/g)).toEqual(['t6', 't7', 't8']);
});

test('the messages with the shared value are shown, and a repeated one is counted', () => {
  const timeline = timelineOf((run) => {
    for (const tx of ['t1', 't1', 't12'])
      run.step(0, { message: run.send(run.step(1), 0, 'yes'), text: `1>0 #1 {"tx":"${tx}"}` });
    return split(run);
  });
  expect(timeline.filter((step) => step.startsWith('n0'))).toEqual(['n0 heard 2 times from n1: {"tx":"t1"}']);
});
