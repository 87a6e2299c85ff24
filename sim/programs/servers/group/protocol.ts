/** Puts the frames of Stormglass's own core into words, and states the facts of its clients' requests. */
import type { ClientMessage, Refusal, ReplyMessage } from '../../../../core/client-messages.ts';
import { replicaCodec } from '../../../../core/codec.ts';
import { FrameReader } from '../../../../core/host/network/frames.ts';
import { decodeHandshake, isPing } from '../../../../core/host/network/handshake.ts';
import { isAdminFrame } from '../../../../core/host/operator/messages.ts';
import { isCommand } from '../../../../core/machine/commands.ts';
import { describeOperation, describeRead, isOperation } from '../../../../core/machine/operations.ts';
import type { Operation } from '../../../../core/machine/operations.ts';
import { isQuery, type Query } from '../../../../core/machine/queries.ts';
import type { RequestFacts } from '../../../../core/observe-requests.ts';
import { shapeOfKey } from '../../../../core/text/shapes.ts';
import type { Protocol } from '../../wire/protocol.ts';

export type GroupRequest = Operation | Query;

/** Null for what a client sends for itself, such as the renewal of its session. */
export function requestIn(message: ClientMessage): GroupRequest | null {
  if (message.type === 'read') return isOperation(message.op) || isQuery(message.op) ? message.op : null;
  if (message.type !== 'request' || !isCommand(message.command)) return null;
  return message.command.kind === 'request' ? message.command.op : null;
}

/** Such a refusal only sends the client to another replica. */
const REDIRECTED = 'error NOT_LEADER';

export const protocol: Protocol<GroupRequest> = {
  recognises: (first) => decodeHandshake(framesIn(first)[0] ?? first)?.kind === 'greeting',
  format(data) {
    const words = framesIn(data).map(wordsOfFrame);
    return words.length === 0 || words.includes(null) ? null : words.join('; ');
  },
  formatUnreported: (data) =>
    framesIn(data)
      .flatMap((frame) => wordsForTimelines(replicaCodec.decode(frame) as ClientMessage | null) ?? [])
      .join('; '),
  describe: (request) => ({ text: wordsOfRequest(request), facts: factsOf(request) }),
  describeAnswer: (_, text) =>
    text.startsWith('error ') ? { error: text.slice('error '.length), isExpected: text === REDIRECTED } : {},
};

function framesIn(data: Uint8Array): readonly Uint8Array[] {
  const frames: Uint8Array[] = [];
  new FrameReader().push(data, (frame) => frames.push(frame) > 0);
  return frames;
}

function wordsOfFrame(frame: Uint8Array): string | null {
  const message = replicaCodec.decode(frame);
  if (message !== null) return replicaCodec.describe(message);
  if (isAdminFrame(frame)) return 'message of an operator';
  return isPing(frame) ? 'ping' : (decodeHandshake(frame)?.kind ?? null);
}

/** Timelines leave out what replicas say to each other. A reply without an entry answers no request. */
function wordsForTimelines(message: ClientMessage | null): string | null {
  if (message === null) return null;
  const request = requestIn(message);
  if (request !== null) return wordsOfRequest(request);
  return message.type === 'reply' && isAnswer(message.value) ? wordsOfAnswer(message, null) : null;
}

function isAnswer(value: unknown): boolean {
  return !['voters', 'session', 'renewed'].some((field) => field in Object(value));
}

/** The final answer follows in another reply. */
export function saysItWaits(message: ReplyMessage | Refusal): boolean {
  if (message.type !== 'reply') return false;
  const { queued, waiting, ...rest } = Object(message.value) as Record<string, unknown>;
  return waiting === true || (queued === true && Object.keys(rest).length === 0);
}

function wordsOfRequest(request: GroupRequest): string {
  return isOperation(request) ? describeOperation(request) : describeRead(request);
}

/** @param request null if it is not known */
export function wordsOfAnswer(message: ReplyMessage | Refusal, request: GroupRequest | null): string {
  if (message.type === 'refusal') return `error ${message.code}`;
  const { error, name, message: reason, value } = Object(message.value) as Record<string, unknown>;
  if (error === 'THREW') return `error ${String(name)}: ${String(reason)}`;
  if (typeof error === 'string') return `error ${error}`;
  if (request?.f === 'command' || request?.f === 'query') return (value as string | undefined) ?? 'OK';
  return JSON.stringify(request?.f === 'get' ? value : message.value);
}

function factsOf(request: GroupRequest): RequestFacts {
  const { f } = request;
  const isOfUser = f === 'command' || f === 'query';
  const name = isOfUser ? request.name : f;
  const fields = request as { key?: string; prefix?: string; lock?: string; barrier?: string };
  const subject = fields.key ?? fields.prefix ?? fields.lock ?? fields.barrier;
  const onlyReads = isQuery(request) || f === 'get' || f === 'getSiblings';
  return {
    kind: 'command',
    name,
    shape: subject === undefined ? name : `${name} ${shapeOfKey(subject)}`,
    syntax: isOfUser ? 'call' : 'words',
    effect: onlyReads ? 'reads' : 'writes',
    ...(f === 'put' && { action: 'sets', isBlind: true }),
    ...(f === 'delete' && { action: 'removes', isBlind: true }),
    ...(['acquire', 'arrive', 'changes'].includes(f) && { blocks: true }),
    ...(['renew', 'changes', 'close'].includes(f) && { routine: 'required' }),
  };
}
