/** The connections of a recorded run of programs: what became of each, and what its ends wrote and read. */
import { countWhile } from '../../../core/text/count-while.ts';
import { withBody } from '../../../core/text/status-line.ts';
import type { OfSubprocess } from '../../../core/text/subprocess.ts';
import type { KnownObservation, ObservationOf } from '../../../core/observe.ts';
import type { RunRecord } from '../../run/run-record.ts';

/** An observation with its step, and its index in `record.observations`. */
export type Noted<O> = O & Readonly<OfSubprocess> & { readonly step: number; readonly observed: number };
export type Change = Noted<ObservationOf<'connectionChanged'>>;
export type Sent = Noted<ObservationOf<'dataSent'>>;
export type Read = Noted<ObservationOf<'dataRead'>>;

/** A request or an answer of HTTP/1. */
export interface HttpMessage {
  readonly head: Sent;
  readonly pieces: Sent[];
  /** Only a response has one. */
  readonly status: number | undefined;
}

/** The data of one end: what it wrote, and how far the other end read it. */
export interface Flow {
  readonly sent: Sent[];
  readonly read: Read[];
  /** Without interim answers, such as `100 Continue`. */
  readonly messages: HttpMessage[];
}

export interface Connection {
  readonly client: number;
  readonly server: number;
  readonly port: number;
  /** Counts the client's connections to that server, from 1. Undefined: the attempt did not succeed. */
  number: number | undefined;
  /** The changes at both ends. The first one is the attempt to connect. */
  readonly changes: Change[];
  readonly ofClient: Flow;
  readonly ofServer: Flow;
  /** The requests that the server took from it. */
  readonly requests: Noted<ObservationOf<'requestTaken'>>[];
}

const TEXT_MAX = 2_000;
const SWITCHING_PROTOCOLS = 101;
/** The final response follows one with such a status. */
const interim = new Set([100, 102, 103]);

const known = new WeakMap<RunRecord, ReadonlyMap<string, Connection>>();

/** By their names, in the order of the attempts. */
export function connectionsOf(record: RunRecord): ReadonlyMap<string, Connection> {
  if (!known.has(record)) known.set(record, findConnections(record));
  return known.get(record)!;
}

function findConnections({ observations, steps }: RunRecord): ReadonlyMap<string, Connection> {
  const connections = new Map<string, Connection>();
  observations.forEach(({ step, observation }, observed) => {
    if (!('connection' in observation)) return;
    const o = { ...(observation as KnownObservation & { connection: string }), step, observed };
    if (o.kind === 'connectionChanged' && o.change === 'connects') {
      const ends = { client: steps.host[step]!, server: o.peer, port: o.port };
      const data = { ofClient: newFlow(), ofServer: newFlow(), requests: [] };
      connections.set(o.connection, { ...ends, number: undefined, changes: [], ...data });
    }
    const connection = connections.get(o.connection);
    if (connection === undefined) return;
    const { ofClient, ofServer } = connection;
    if (o.kind === 'connectionChanged') connection.changes.push(o);
    if (o.kind === 'requestTaken') connection.requests.push(o);
    if (o.kind === 'dataRead') (o.isClient ? ofServer : ofClient).read.push(o);
    if (o.kind === 'dataSent') addSent(o.isClient ? ofClient : ofServer, o);
  });
  const counts = new Map<string, number>();
  for (const connection of connections.values()) {
    if (!connection.changes.some(({ change }) => change === 'connected')) continue;
    const link = `${connection.client} ${connection.server}`;
    counts.set(link, (connection.number = (counts.get(link) ?? 0) + 1));
  }
  return connections;
}

function newFlow(): Flow {
  return { sent: [], read: [], messages: [] };
}

function addSent({ sent, messages }: Flow, part: Sent): void {
  sent.push(part);
  if (part.form === 'body') messages.at(-1)?.pieces.push(part);
  if (part.form !== 'head') return;
  const status = statusIn(part.text);
  if (status === undefined || !interim.has(status)) messages.push({ head: part, pieces: [], status });
}

/** Reads the status line of an HTTP response: `200 OK`. */
export function statusIn(response: string): number | undefined {
  const digits = /^[1-5]\d\d\b/.exec(response)?.[0];
  return digits === undefined ? undefined : Number(digits);
}

export function isUpgrade(response: HttpMessage | undefined): boolean {
  return response?.status === SWITCHING_PROTOCOLS;
}

/** The first write or read that reaches this byte. */
export function firstAt<T extends { readonly to: number }>(all: readonly T[], to: number): T | undefined {
  return all[countWhile(all.length, (i) => all[i]!.to < to)];
}

/** Whether its sender has written all of it. */
export function isComplete({ head, pieces }: HttpMessage): boolean {
  return (pieces.at(-1) ?? head).isLast === true;
}

/** Whether its body was written over time. */
export function isStreamed(message: HttpMessage): boolean {
  const filled = message.pieces.filter(({ text }) => text !== '');
  return !isComplete(message) || filled.some(({ step }) => step !== filled[0]!.step);
}

/**
 * Returns the first line and the body of a message. A streamed body shows only the part that came with the
 * head.
 */
export function textOfMessage(message: HttpMessage): string {
  const { head, pieces } = message;
  const isCut = isStreamed(message);
  const body = pieces.flatMap(({ step, text }) => (isCut && step !== head.step ? [] : text)).join('');
  const text = withBody(head.text, body)
    .replaceAll(/[\u0000-\u001f\u007f-\u009f]+/g, ' ')
    .trim();
  return isCut || text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)} …` : text;
}
