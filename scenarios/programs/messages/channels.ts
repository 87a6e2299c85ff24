/**
 * Follows messages that replicas pass to each other through a broker, in its channels or queues.
 *
 * A message counts as sent when its sender writes the command, so that the messages of one replica keep their
 * order. Its receivers are the replicas that read that channel or key. If several do, a field `to` chooses
 * among them, by the names that they have given in their own field `from`.
 */
import { addAt } from '../../../properties/map-entries.ts';
import type { OnRead } from '../../../sim/programs/index.ts';
import type { BrokerCommand } from '../../../sim/programs/wire/broker.ts';
import { messagesIn, type Fields } from './fields.ts';

const senderName = /^(from|src|source|sender)(id)?$/;
const receiverName = /^(to|dst|dest|target|receiver)(id)?$/;

/** One character for each byte, so that binary data can be a key. */
const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

export class Channels {
  /** By channel or key, and by the pattern of a subscription. */
  readonly #readers = new Map<string, Set<number>>();
  readonly #patterns = new Map<string, Set<number>>();
  readonly #hostsByName = new Map<string, number>();
  /** By receiver and content: the messages that the broker has not handed over yet, the oldest first. */
  readonly #waiting = new Map<string, OnRead[]>();

  noteReader(host: number, { reads = [], patterns = [] }: BrokerCommand): void {
    for (const channel of reads) this.#readers.getOrInsertComputed(channel, () => new Set()).add(host);
    for (const pattern of patterns) this.#patterns.getOrInsertComputed(pattern, () => new Set()).add(host);
  }

  /** @returns the other hosts that may get it, and whether it is certainly meant for them */
  receiversOf(from: number, channel: string, json: unknown): { hosts: readonly number[]; isSure: boolean } {
    const fields = messagesIn(json)[0]?.fields ?? new Map<string, unknown>();
    const sender = nameIn(fields, senderName);
    if (sender !== undefined) this.#hostsByName.set(sender, from);
    const matching = [...this.#patterns].filter(([pattern]) => new RegExp(pattern, 's').test(channel));
    const readers = new Set([
      ...(this.#readers.get(channel) ?? []),
      ...matching.flatMap(([, all]) => [...all]),
    ]);
    const named = this.#hostsByName.get(nameIn(fields, receiverName) ?? '');
    const hosts = readers.size === 1 || named === undefined ? [...readers] : [named];
    return { hosts: hosts.filter((host) => host !== from), isSure: hosts.length === 1 };
  }

  /** @param onRead is returned by `handedOver` when the broker sends this content to that host */
  expect(to: number, data: Uint8Array, onRead: OnRead): void {
    addAt(this.#waiting, `${to} ${textOf(data)}`, onRead);
  }

  handedOver(to: number, data: Uint8Array): OnRead | null {
    const key = `${to} ${textOf(data)}`;
    const waiting = this.#waiting.get(key);
    if (waiting?.length === 1) this.#waiting.delete(key);
    return waiting?.shift() ?? null;
  }
}

function nameIn(fields: Fields, name: RegExp): string | undefined {
  const [, value] = [...fields].find(([field]) => name.test(field)) ?? [];
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
