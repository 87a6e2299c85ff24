/**
 * Asks a name server that the program has chosen, such as Consul or one of its own, with the real protocol.
 */
import type { Answer, DecodedPacket, RecordType } from 'dns-packet';
import { decode, encode, RECURSION_DESIRED } from 'dns-packet';
import { Buffer } from 'node:buffer';
import type { Alarm } from '../../../streams/connection.ts';
import type { Guest } from '../../program/guest.ts';
import { timingOf } from '../../program/timing.ts';

export interface Server {
  readonly address: string;
  readonly port: number;
}
/** How long the first attempt may take, and the number of attempts for each server. */
export interface Patience {
  readonly timeoutMs: number;
  readonly tries: number;
}
/** A type of records, or all. */
export type Wanted = RecordType | 'ANY';
/** An error code of Node, or what Node's library gets as the answer. */
export type DnsResult = { readonly error: string } | { readonly answer: readonly unknown[] };

/** Codes for the answers that name servers give instead of records. */
const errors: { readonly [code: string]: string } = {
  FORMERR: 'EFORMERR',
  SERVFAIL: 'ESERVFAIL',
  NXDOMAIN: 'ENOTFOUND',
  NOTIMP: 'ENOTIMP',
  REFUSED: 'EREFUSED',
};

/** @returns ends the query */
export function askServers(
  guest: Guest,
  servers: readonly Server[],
  { timeoutMs, tries }: Patience,
  type: Wanted,
  name: string,
  notify: (found: DnsResult) => void,
): () => void {
  const id = timingOf(guest.ports).below(65_536);
  const port = guest.sockets.freePort();
  const question = encode({
    type: 'query',
    id,
    flags: RECURSION_DESIRED,
    questions: [{ type: type as RecordType, name }],
  });
  let alarm: Alarm | null = null;
  let sent = 0;
  const stop = (): void => {
    alarm?.cancel();
    guest.sockets.bindDatagrams(port, null);
  };
  const end = (found: DnsResult): void => {
    stop();
    notify(found);
  };
  /** @param error of the attempt before */
  const next = (error: string): void => {
    alarm?.cancel();
    const { address, port: to } = servers[sent % servers.length]!;
    const round = Math.floor(sent / servers.length);
    if (round >= tries) return end({ error });
    sent += 1;
    const [host] = guest.hostsOf(address);
    if (host !== undefined)
      guest.sockets.send(host, { udp: true, from: port, to, data: new Uint8Array(question) });
    alarm = guest.work(timeoutMs * 2 ** round * 1000, () => next('ETIMEOUT'));
  };
  guest.sockets.bindDatagrams(port, (_, { data, isRefusal }) => {
    if (isRefusal === true) return next('ECONNREFUSED');
    const packet = decoded(data);
    if (packet === null) return end({ error: 'EBADRESP' });
    if (packet.id !== id) return;
    const error = errors[packet.rcode];
    const records = (packet.answers ?? []).filter((one) => type === 'ANY' || one.type === type);
    if (error !== undefined) end({ error });
    else end(records.length === 0 ? { error: 'ENODATA' } : { answer: answerOf(type, records) });
  });
  next('ETIMEOUT');
  return stop;
}

/** Null: it is no answer of a name server. */
function decoded(data: Uint8Array): (DecodedPacket & { readonly rcode: string }) | null {
  try {
    return decode(Buffer.from(data)) as DecodedPacket & { readonly rcode: string };
  } catch {
    return null;
  }
}

function answerOf(type: Wanted, records: readonly Answer[]): readonly unknown[] {
  if (type === 'ANY')
    return [records.map((one) => ({ type: one.type, ...(asObject(one.type, recordOf(one)) as object) }))];
  const all = records.map(recordOf);
  const ttls = records.map((one) => ('ttl' in one ? one.ttl : 0));
  return type === 'A' || type === 'AAAA' ? [all, ttls] : [all];
}

/** A record in the form that Node gives to programs. */
function recordOf(answer: Answer): unknown {
  switch (answer.type) {
    case 'TXT':
      return [answer.data].flat().map(String);
    case 'MX':
      return { exchange: answer.data.exchange, priority: answer.data.preference };
    case 'SRV': {
      const { target, port, priority, weight } = answer.data;
      return { name: target, port, priority, weight };
    }
    case 'SOA': {
      const { mname, rname, serial, refresh, retry, expire, minimum } = answer.data;
      return { nsname: mname, hostmaster: rname, serial, refresh, retry, expire, minttl: minimum };
    }
    case 'NAPTR': {
      const { services, ...rest } = answer.data;
      return { ...rest, service: services };
    }
    case 'CAA':
      return { critical: answer.data.flags ?? 0, [answer.data.tag]: answer.data.value };
    default:
      return 'data' in answer ? answer.data : undefined;
  }
}

/** Where records of all types are asked for, each is an object. */
function asObject(type: string, record: unknown): unknown {
  if (type === 'TXT') return { entries: record };
  if (typeof record !== 'string') return record;
  return type === 'A' || type === 'AAAA' ? { address: record } : { value: record };
}
