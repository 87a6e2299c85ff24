/**
 * Sends a built-in server valid conversations that are cut short, split or out of turn, while it starts, runs
 * and recovers from a crash. Each server has its conversations in `NAME/conversations.test-support.ts`.
 */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { folderWith, runHosts, type Host } from '../harness.test-support.ts';
import { crash } from '../../faults/nemesis/crashes.ts';
import { attachServer, protocols, serverProgram } from './index.ts';

export interface Conversation {
  readonly port: number;
  readonly messages: readonly (string | Buffer)[];
  /** A part of what the server answers if the messages come whole and in order. */
  readonly answer: string;
}

export interface Subject {
  /** The host `server`, and those that it needs. */
  readonly hosts: { readonly [name: string]: Host };
  readonly conversations: readonly Conversation[];
  /** Whether a damaged message may become a command that the server refuses as not simulated. */
  readonly mayRefuse?: boolean;
  /** Corrects the length that a shortened message states, so that the parser of its body gets it. */
  readonly reframe?: (message: Buffer) => Buffer;
}

export function builtIn(name: string, settings: Partial<Host> = {}): Host {
  return { file: serverProgram(name), prepare: attachServer, ...settings };
}

/** One connection. Its chunks are in Latin-1. */
interface Visit {
  readonly atMs: number;
  readonly port: number;
  readonly chunks: readonly string[];
  readonly pauseMs: number;
  readonly ending: 'end' | 'destroy' | 'resetAndDestroy';
}

const CRASH_MS = 2_000;
const DOWN_MS = 100;
const CALM_MS = 8_000;

/** It goes on writing after the server has ended its side, and reports each connection that has closed. */
const CLIENT = `
  import { connect } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  JSON.parse(process.env.VISITS).forEach(async ({ atMs, port, chunks, pauseMs, ending }, number) => {
    await sleep(atMs);
    let answer = '';
    const socket = connect({ host: 'server', port, noDelay: true, allowHalfOpen: true }).setEncoding('latin1');
    socket.on('error', () => {}).on('data', (data) => (answer += data));
    socket.on('close', () => process.closed(number, answer));
    await new Promise((resolve) => socket.on('connect', resolve));
    for (const chunk of chunks) {
      socket.write(chunk, 'latin1');
      if (pauseMs > 0) await sleep(pauseMs);
    }
    if (!socket.destroyed) socket[ending]();
  });`;

const asChunk = (message: string | Buffer): string => Buffer.from(message).toString('latin1');

function visitsTo({ conversations, reframe = (message) => message }: Subject): fc.Arbitrary<Visit> {
  const anyMessage = fc.constantFrom(...conversations.flatMap(({ messages }) => messages));
  const change = fc.record({
    kind: fc.constantFrom('drop', 'repeat', 'insert', 'shorten', 'reframe', 'split', 'join', 'stop'),
    where: fc.nat(),
    cut: fc.nat(),
    other: anyMessage.map(asChunk),
  });
  return fc
    .record({
      conversation: fc.constantFrom(...conversations),
      changes: fc.array(change, { maxLength: 4 }),
      atMs: fc.oneof(
        fc.nat(10),
        fc.nat(CRASH_MS),
        fc.nat(200).map((ms) => CRASH_MS + DOWN_MS + ms),
      ),
      pauseMs: fc.constantFrom(0, 3, 150),
      ending: fc.constantFrom('end', 'destroy', 'resetAndDestroy'),
    })
    .map(({ conversation: { port, messages }, changes, ...timing }) => {
      let chunks = messages.map(asChunk);
      for (const { kind, where, cut, other } of changes) {
        const at = where % (chunks.length || 1);
        const [chunk = '', ...later] = chunks.slice(at);
        const head = chunk.slice(0, cut % (chunk.length + 1));
        const changed = {
          drop: later,
          repeat: [chunk, chunk, ...later],
          insert: [other, chunk, ...later],
          shorten: [head, ...later],
          reframe: [asChunk(reframe(Buffer.from(head, 'latin1'))), ...later],
          split: [head, chunk.slice(head.length), ...later],
          join: [chunk + later.join('')],
          stop: [head],
        }[kind];
        chunks = [...chunks.slice(0, at), ...changed];
      }
      return { ...timing, port, chunks };
    });
}

/** Null if the server has survived, closed all connections, and served orderly clients afterwards. */
async function problemWith(subject: Subject, unruly: readonly Visit[], seed: number): Promise<string | null> {
  const { hosts, conversations, mayRefuse = false } = subject;
  const orderly = conversations.map(({ port, messages }, at): Visit => ({
    atMs: CALM_MS + 500 * at,
    port,
    chunks: messages.map(asChunk),
    pauseMs: 200,
    ending: 'end',
  }));
  const visits = [...orderly, ...unruly];
  const answers = new Map<number, string>();
  const closed = (number: number, answer: string) => void answers.set(number, answer);
  const client: Host = {
    file: 'client.mjs',
    env: { VISITS: JSON.stringify(visits) },
    prepare: ({ globals }) => void Object.assign(globals['process'] as object, { closed }),
  };
  const faults = [{ fault: crash, hosts: ['server'], atMs: CRASH_MS, forMs: DOWN_MS }];
  try {
    // A trace offers the data of every connection to every protocol.
    for (const chunk of unruly.flatMap(({ chunks }) => chunks))
      for (const { protocol } of protocols) protocol.format(Buffer.from(chunk, 'latin1'), true);
    const options = { seed, faults, isRecorded: seed % 2 === 1, mayFail: mayRefuse };
    const { error, exits } = await runHosts(
      folderWith({ 'client.mjs': CLIENT }),
      { ...hosts, client },
      options,
    );
    if (error !== null && (error as { code?: string }).code !== 'UNSUPPORTED') return String(error);
    if (exits.some(({ host }) => host !== 'client')) return 'a server has exited';
  } catch (error) {
    return String(error);
  }
  const unserved = conversations.findIndex(({ answer }, at) => answers.get(at)?.includes(answer) !== true);
  if (unserved >= 0)
    return `conversation ${unserved} got ${JSON.stringify(answers.get(unserved))} at the end`;
  return answers.size < visits.length ? 'a connection stays open though its client has ended it' : null;
}

/** Odd seeds are traced, because tracing has parsers of its own. A failure names the visits that cause it. */
export async function expectToSurvive(name: string, seed: number, numRuns: number): Promise<void> {
  const module = (await import(`./${name}/conversations.test-support.ts`)) as { subject(): Subject };
  const subject = module.subject();
  let visits = await fc.sample<Visit>(visitsTo(subject), { seed, numRuns, plugins: [fc.unbiased()] });
  const problem = await problemWith(subject, visits, seed);
  while (problem !== null && visits.length > 1) {
    const first = visits.slice(0, visits.length >> 1);
    const second = visits.slice(first.length);
    if ((await problemWith(subject, first, seed)) === problem) visits = first;
    else if ((await problemWith(subject, second, seed)) === problem) visits = second;
    else break;
  }
  expect(problem, `${problem}, after ${JSON.stringify(visits)}`).toBeNull();
}
