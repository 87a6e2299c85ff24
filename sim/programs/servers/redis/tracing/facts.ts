/** States what commands and replies mean to checkers and timelines. */
import { createHash } from 'node:crypto';
import type { AnswerFacts, ChangeFacts, RequestFacts } from '../../../../../core/observe-requests.ts';
import { shapeOfKey, shortShape } from '../../../../../core/text/shapes.ts';
import type { Change, Json } from '../../../../store.ts';
import type { DescribedRequest } from '../../../wire/protocol.ts';
import { plainAnswer } from '../../../wire/protocol.ts';
import { formatCommand } from '../wire.ts';

export interface ParsedCommand {
  readonly words: readonly string[];
  /** Whether the server counts it among the commands that change keys. */
  readonly isWrite: boolean;
}

type Traits = Partial<RequestFacts>;

const POPS = 'LPOP RPOP LMOVE RPOPLPUSH LMPOP ZPOPMIN ZPOPMAX';
const BLOCKING_POPS = 'BLPOP BRPOP BLMOVE BRPOPLPUSH BLMPOP BZPOPMIN BZPOPMAX';
const STREAM_READS = 'XREAD XREADGROUP XAUTOCLAIM';

/** Each row gives its facts to the commands that it names. */
const table: readonly (readonly [names: string, Traits])[] = [
  ['SET SETEX PSETEX GETSET MSET HSET HMSET', { action: 'sets' }],
  ['DEL UNLINK GETDEL', { action: 'removes' }],
  ['SET SETEX PSETEX DEL UNLINK', { isBlind: true }],
  ['XADD LPUSH RPUSH', { action: 'appends' }],
  ['PUBLISH SPUBLISH', { action: 'publishes' }],
  ['SUBSCRIBE PSUBSCRIBE SSUBSCRIBE', { action: 'subscribes' }],
  ['EVAL EVALSHA FCALL', { action: 'script', effect: 'writes', mayTakeJob: true }],
  ['EVAL_RO EVALSHA_RO FCALL_RO', { action: 'script' }],
  ['MULTI', { transaction: 'begin' }],
  ['EXEC', { transaction: 'commit' }],
  ['DISCARD', { transaction: 'rollback' }],
  [`${BLOCKING_POPS} BZMPOP`, { blocks: true, bindsConnection: true }],
  ['WATCH WAIT WAITAOF SELECT', { bindsConnection: true }],
  [`${POPS} ${BLOCKING_POPS} ${STREAM_READS} SPOP GET SELECT`, { mayPoll: true }],
  [`${POPS} ${BLOCKING_POPS} ${STREAM_READS} ZMPOP BZMPOP`, { mayTakeJob: true }],
  ['HELLO AUTH SELECT INFO PING COMMAND READONLY QUIT', { routine: 'required' }],
  ['CLIENT HELLO INFO AUTH PING COMMAND READONLY', { preparesConnection: true }],
];
const byName = new Map<string, Traits>();
for (const [names, traits] of table)
  for (const name of names.split(' ')) byName.set(name, { ...byName.get(name), ...traits });

const bySubcommand = new Map<string, Traits>([
  ['SCRIPT LOAD', { routine: 'required' }],
  ['SCRIPT EXISTS', { routine: 'required' }],
  ['CLIENT SETINFO', { routine: 'optional' }],
  ['CLIENT SETNAME', { routine: 'optional' }],
  ['CLIENT MAINT_NOTIFICATIONS', { routine: 'optional' }],
  ['XGROUP CREATE', { preparesConnection: true }],
]);

export function describeCommand({ words, isWrite }: ParsedCommand): DescribedRequest {
  const name = words[0]!.toUpperCase();
  const text = formatCommand(words);
  const facts: RequestFacts = {
    kind: 'command',
    name,
    shape: shortShape(shapeOf(text)),
    effect: isWrite ? 'writes' : 'reads',
    syntax: 'words',
    ...byName.get(name),
    ...traitsByArguments(name, words),
  };
  return { text, facts };
}

function ofScript(script: string): Traits {
  const scriptCalls = script.toUpperCase().match(/(?<=CALL\(\s*['"])\w+/g) ?? [];
  return { scriptHash: createHash('sha1').update(script, 'latin1').digest('hex'), scriptCalls };
}

function traitsByArguments(name: string, [, ...args]: readonly string[]): Traits | undefined {
  const has = (option: string, from: number): boolean =>
    args.slice(from).some((word) => word.toUpperCase() === option);
  // The options of SET follow its key and its value.
  if (name === 'SET') return { isBlind: !has('NX', 2) };
  const [script = ''] = args;
  if (name.startsWith('EVALSHA')) return { scriptHash: script.toLowerCase() };
  if (name.startsWith('EVAL')) return ofScript(script);
  if (name.startsWith('XREAD')) return has('BLOCK', 0) ? { blocks: true, bindsConnection: true } : undefined;
  return bySubcommand.get(`${name} ${args[0]?.toUpperCase()}`);
}

/** `SET lock:*`. A script keeps its digest or its text, and its first key. */
function shapeOf(text: string): string {
  const [name = '', first, , key] = text.split(' ', 4);
  if (first === undefined) return name;
  if (!/^(EVAL|FCALL)/.test(name)) return `${name} ${shapeOfKey(first)}`;
  // A short script stands here in full, and has spaces.
  if (!/^(EVALSHA|FCALL)/.test(name) && first !== '(script)') return text.split(/ \d+(?: |$)/, 1)[0]!;
  return `${name} ${first}${key === undefined ? '' : ` ${shapeOfKey(key)}`}`;
}

export function describeAnswer({ words }: ParsedCommand, text: string): AnswerFacts {
  const name = words[0]!.toUpperCase();
  const { blocks, action } = byName.get(name) ?? {};
  const { error } = plainAnswer(text);
  return {
    // Clients load a script, or use a group that exists, after these errors.
    ...(error !== undefined && { error, isExpected: /^(NOSCRIPT|BUSYGROUP)/.test(error) }),
    isQueued: text === 'QUEUED',
    hasTaken: (blocks === true || name === 'XREADGROUP') && !/^\(?(nil|null)/i.test(text),
    isUnheard: action === 'publishes' && text === '0',
  };
}

/** A change has whole entries, as `key-rows.ts` writes them. */
export function describeChange({ place, key, ...sides }: Change): ChangeFacts {
  const { before, after } = sides as {
    readonly [side: string]: { value: Json; endsAtMs?: number } | undefined;
  };
  return {
    kind: 'key',
    name: place === '0' ? (key as string) : `${place}:${key as string}`,
    before: before?.value,
    after: after?.value,
    expiresAtMs: (after ?? before)?.endsAtMs,
  };
}
