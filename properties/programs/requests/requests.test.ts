/** Tests the fate of a request, in records that are as short as possible. */
import { expect, test } from 'vitest';
import type { ObservationOf } from '../../../core/observe.ts';
import { requestsOf } from './requests.ts';
import { RecordBuilder } from '../../run/run-record.test-support.ts';

const [server, client] = [0, 1];
const taken: ObservationOf<'requestTaken'> = {
  kind: 'requestTaken',
  request: 'pay',
  cause: 'call 1',
  from: client,
  place: '',
  protocol: 'http',
  text: 'POST /pay',
  values: [],
  stream: 'one',
};
const answers = { observed: [{ kind: 'requestAnswered', request: 'pay' }] };
const cancels = { observed: [{ kind: 'requestCancelled', stream: 'one' }] };

/** Adds a request that the server takes. */
function asked(run = new RecordBuilder(1, 2)): RecordBuilder {
  run.step(server, { message: run.send(run.step(client), server, 'request'), observed: [taken] });
  return run;
}

test('an answer that was lost is not heard', () => {
  const run = asked();
  const answered = run.step(server, answers);
  run.send(answered, client, 'response', 0);
  expect(requestsOf(run.record())).toMatchObject([{ answered, heard: -1 }]);
});

test('an answer that was lost and sent again is heard when its first copy arrives', () => {
  const run = asked();
  const answered = run.step(server, answers);
  const lost = run.send(answered, client, 'response', 0);
  const heard = run.step(client, { message: run.repeat(run.step(server), lost), text: '200 OK' });
  run.step(client, { message: run.repeat(run.step(server), lost) });
  expect(requestsOf(run.record())).toMatchObject([{ answered, heard, answer: '200 OK' }]);
});

test('a request that was lost and sent again has the time of its first copy', () => {
  const run = new RecordBuilder(1, 2);
  const sent = run.step(client);
  const lost = run.send(sent, server, 'request', 0);
  run.step(server, { message: run.repeat(run.step(client), lost), observed: [taken] });
  expect(requestsOf(run.record())).toMatchObject([{ sent }]);
});

test('a request knows when its asker gave up', () => {
  const run = asked();
  const cancelled = run.step(client, cancels);
  expect(requestsOf(run.record())).toMatchObject([{ cancelled }]);
});
