/** The rules for the end of a stream, which watches and observers share. */
import { callWords, endWords, type Call, type EndedCall, type Moment } from './client-calls.ts';
import { AT_ONCE_US, SOON_US, type ClientRun, type Debt } from './client-property.ts';

/** When the program has closed the stream, or has begun to end its client. */
function closingOf({ cancelled, client }: Call): Moment | undefined {
  return cancelled ?? client.ending?.began;
}

export function checkStillOpen(run: ClientRun, call: Call, read: Moment): void {
  const closing = closingOf(call);
  if (closing !== undefined && read.at > closing.at)
    run.fail('item-after-end', call.client, `read from ${callWords(call)} after closing it`, closing, read);
}

/** @param errors the codes with which it may end now */
export function checkEnd(run: ClientRun, call: EndedCall, errors: readonly string[]): void {
  const { client, began, ended } = call;
  const allowed = client.closed === undefined ? errors : [...errors, 'CLOSED'];
  if (ended.code === undefined ? closingOf(call) !== undefined : allowed.includes(ended.code)) return;
  const what = `saw ${callWords(call)} end with ${endWords(ended)}, without a cause`;
  run.fail('end-without-cause', client, what, began, ended);
}

/** @param next what the stream has yet to deliver, if anything */
export function* debtsOfStream(call: Call, next: string | undefined): Iterable<Debt> {
  const { client, id, began } = call;
  const closing = closingOf(call);
  const soon = { client, clock: 'calm', withinUs: SOON_US, proof: began } as const;
  if (closing !== undefined) {
    const owed = `ended the reader of the closed ${callWords(call)}`;
    yield { rule: 'never-ends', client, key: id, clock: 'awake', withinUs: AT_ONCE_US, owed, proof: closing };
  } else if (call.ready === undefined) {
    yield { ...soon, rule: 'never-ready', key: id, owed: `seen the start of ${callWords(call)}` };
  } else if (next !== undefined) {
    const owed = `read ${next} from ${callWords(call)}`;
    yield { ...soon, rule: 'stream-stuck', key: `${id} ${next}`, owed };
  }
}
