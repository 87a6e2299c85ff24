/** Traffic that is no request: WebSocket frames, chunks of TCP, messages that servers push. */
import { processName } from '../../../core/text/subprocess.ts';
import type {
  Connection,
  Flow,
  HttpMessage,
  Sent,
} from '../../../properties/programs/requests/connections.ts';
import {
  connectionsOf,
  firstAt,
  isComplete,
  isStreamed,
  isUpgrade,
} from '../../../properties/programs/requests/connections.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant } from '../../words/figures.ts';
import type { Entry } from './entry.ts';
import { described, type Described } from './line.ts';
import { inOrder, whenAndWho, whyAndWhere } from './noted.ts';
import { shortText } from './shorten.ts';
import { connectionAtEnd, wholeRun } from './whole-run.ts';

const TEXT_MAX = 120;
/** Data that was sent this shortly before the end of the record may still be on its way. */
const ON_ITS_WAY_US = 200_000;

/** One direction of a connection. */
interface Way {
  readonly record: RunRecord;
  readonly connection: Connection;
  readonly flow: Flow;
  /** The same flow at the end of the whole run. */
  readonly final: Flow;
  readonly sender: number;
  readonly receiver: number;
}

export function trafficEntries(record: RunRecord): readonly Entry[] {
  return inOrder(
    [...connectionsOf(record)].flatMap(([name, connection]) => {
      const atEnd = connectionAtEnd(record, name);
      const { client, server, ofClient, ofServer } = connection;
      return [
        { record, connection, flow: ofClient, final: atEnd.ofClient, sender: client, receiver: server },
        { record, connection, flow: ofServer, final: atEnd.ofServer, sender: server, receiver: client },
      ].flatMap((way) => [
        ...messages(way),
        ...chunks(way),
        ...way.flow.messages.flatMap((one, i) => http(way, one, i)),
      ]);
    }),
  );
}

function messages(way: Way): Entry[] {
  return way.flow.sent.flatMap((sent) => {
    if (sent.form === 'push') return delivery(way, sent, '');
    if (sent.form === 'message') return delivery(way, sent, ' by WebSocket');
    if (sent.form !== 'ping') return [];
    return delivery(way, sent, ' by WebSocket').map((one) => ({ ...one, isRoutine: one.isBad !== true }));
  });
}

/** Chunks as the receiver got them, and writes that it never got. */
function chunks(way: Way): Entry[] {
  const { sent, read } = way.flow;
  const writes = sent.filter(({ form, text }) => form === 'bytes' && text !== '');
  const lost = writes
    .filter(({ to }) => to > (read.at(-1)?.to ?? 0))
    .flatMap((one) => delivery(way, one, ''));
  if (way.connection.requests.length > 0 && way.connection.ofClient.messages.length === 0) return lost;
  const got = read.flatMap((chunk, i): Entry[] => {
    const from = read[i - 1]?.to ?? 0;
    const [first, last] = [firstAt(sent, from + 1), firstAt(sent, chunk.to)];
    if (chunk.text === undefined || chunk.text === '' || first === undefined || last?.form !== 'bytes')
      return [];
    const count = countOf(sent, first, last);
    const isWhole = last.to === chunk.to && (from === 0 || firstAt(sent, from)!.to === from);
    const how = count > 1 ? ` (${count} writes in one chunk)` : isWhole ? '' : ' (a part of a write)';
    const content = shortText(chunk.text, TEXT_MAX);
    return [
      {
        kind: 'data',
        ...whenAndWho(way.record, chunk),
        ...whyAndWhere(first),
        peer: way.sender,
        peerSubprocess: first.subprocess,
        ...received(way, first, ` on connection ${way.connection.number}${how}`, content),
      },
    ];
  });
  return [...got, ...lost];
}

/** @param how the words after the sender's name */
function received(
  { record, sender, receiver }: Way,
  { subprocess }: Sent,
  how: string,
  text: string,
): Described {
  const name = processName(hostName(sender, record), subprocess);
  return described(`got from ${name}${how}`, { from: sender, to: receiver, kind: 'request', text });
}

function countOf(sent: readonly Sent[], first: Sent, last: Sent): number {
  return first === last ? 1 : sent.indexOf(last) - sent.indexOf(first) + 1;
}

/** Describes the parts of an HTTP message that `Request` does not show. */
function http(way: Way, message: HttpMessage, index: number): Entry[] {
  const { connection, flow } = way;
  const { head, pieces } = message;
  const asked = connection.ofClient.messages[index]?.head.text ?? '';
  const isHandshake = isUpgrade(connection.ofServer.messages[index]);
  const isRequest = index < connection.requests.length;
  const ofHead = isRequest
    ? []
    : delivery(way, head, '').map((one) => ({ ...one, isRoutine: isHandshake && one.isBad !== true }));
  const shown = isStreamed(message) || !isRequest ? pieces.filter(({ text }) => text !== '') : [];
  const what = flow === connection.ofClient ? `the body of ${asked}` : `the response to ${asked}`;
  const ofBody = shown
    .filter(({ step }) => step !== head.step || !isRequest)
    .flatMap((piece) => delivery(way, piece, ` in ${what}`));
  return [...ofHead, ...ofBody, ...cutOff(way, index, what)];
}

/** The receiver got the head of a message, and the connection ended before the rest. */
function cutOff({ record, connection, final, sender }: Way, index: number, what: string): Entry[] {
  const message = final.messages[index]!;
  const { head, pieces } = message;
  const read = final.read.at(-1)?.to ?? 0;
  if (read < head.to || (isComplete(message) && read >= (pieces.at(-1) ?? head).to)) return [];
  const end = connection.changes.find(
    ({ isClient, observed }) => isClient !== head.isClient && observed > head.observed,
  );
  if (end === undefined) return [];
  const text = `got only a part of ${what}: the connection ended`;
  return [{ kind: 'data', ...whenAndWho(record, end), cause: head.cause, peer: sender, text, isBad: true }];
}

/** A message when its receiver reads it, or else when it was sent. @param how words after the peer's name */
function delivery(way: Way, sent: Sent, how: string): Entry[] {
  const { record, connection, flow, final, sender, receiver } = way;
  const read = firstAt(flow.read, sent.to);
  const content = shortText(sent.text, TEXT_MAX);
  const about = { kind: 'data', ...whyAndWhere(sent) } as const;
  const on = sent.form === 'head' || sent.form === 'body' ? '' : ` on connection ${connection.number}`;
  if (read !== undefined) {
    const said = received(way, sent, on + how, content);
    return [
      { ...about, ...whenAndWho(record, read), peer: sender, peerSubprocess: sent.subprocess, ...said },
    ];
  }
  const hasEnded = connection.changes.some(({ change }) => change !== 'connects' && change !== 'connected');
  if (!hasEnded && record.untilUs - record.steps.at[sent.step]! < ON_ITS_WAY_US) return [];
  const late = firstAt(final.read, sent.to);
  const fate =
    late === undefined ? 'never got it' : `got it at ${instant(wholeRun(record).steps.at[late.step]!)}`;
  const text = `sent to ${hostName(receiver, record)}${on}${how}, which ${fate}: ${content}`;
  return [{ ...about, ...whenAndWho(record, sent), peer: receiver, text, isBad: late === undefined }];
}
