/**
 * An operator's connection to one replica. Unlike a client, it never moves on to another replica or connects
 * again, so each answer is that replica's own.
 */
import { randomInt } from 'node:crypto';
import type { ClientMessage, ReportedMembers, Welcome } from '../../client-messages.ts';
import { replicaCodec } from '../../codec.ts';
import { levels } from '../../level.ts';
import type { Address } from '../network/address.ts';
import { greetingOf } from '../network/handshake.ts';
import { Link } from '../network/link.ts';
import { hostNames } from '../network/name-lookup.ts';
import type { Network } from '../network/network.ts';
import { decodeAdmin, encodeAdmin, isAdminFrame } from './messages.ts';
import type { AdminMessage } from './messages.ts';
import { anyRead, Questions } from './questions.ts';

/** An answer to an attempt is found by its number. One question of each other kind is open at a time. */
type Key = number | 'up' | 'welcome' | 'admin';

export class Probe {
  readonly address: Address;
  /** The replica that has accepted the connection; −1 for none. */
  id = -1;
  /** Why the replica does not answer. */
  problem: string | null = null;
  #link: Link;
  readonly #timeoutMs: number;
  readonly #questions = new Questions<Key, ClientMessage | AdminMessage | true>();
  #boot = 0;
  #lastAttempt = 0;

  /** @param timeoutMs how long the connection, and each answer, may take */
  constructor(address: Address, cluster: string, network: Network, timeoutMs: number) {
    this.address = address;
    this.#timeoutMs = timeoutMs;
    this.#link = this.#dial(cluster, network, 0);
  }

  #dial(cluster: string, network: Network, target: number): Link {
    const from = { cluster, role: 'client', id: randomInt(2 ** 47), instance: '', boot: 1 } as const;
    return new Link(this.address, greetingOf({ ...from, target, report: null }), network, {
      up: ({ id, boot }) => {
        [this.id, this.#boot] = [id, boot];
        this.#questions.answer('up', true);
      },
      // Releases of level 1 accept only a client that knows their id, and name it when they refuse.
      refused: ({ code, text }) => {
        const id = Number(/this is replica (\d+)$/.exec(text)?.[1] ?? 0);
        if (code !== 'OTHER_REPLICA' || target !== 0 || id === 0) return;
        this.#link.close();
        this.#link = this.#dial(cluster, network, id);
      },
      down: (reason) => void this.#down(reason),
      frame: (frame) => this.#frame(frame),
      notice: () => {},
    });
  }

  /** The level of its release (core/level.ts). */
  get level(): number {
    return this.#link.level;
  }

  /** Call it at once, and only once. @returns whether the replica has accepted the connection */
  async connected(): Promise<boolean> {
    return (await this.#must('up', () => {})) !== null;
  }

  /** The leader that it knows; −1 for none. */
  async leader(): Promise<number> {
    const hello = replicaCodec.encode({ type: 'hello', nonce: 1 });
    const welcome = (await this.#must('welcome', () => this.#send(hello))) as Welcome | null;
    return welcome?.leader ?? -1;
  }

  /** `null` if it knows none, or its release cannot tell. */
  async members(): Promise<ReportedMembers | null> {
    if (this.level < levels.memberChanges) return null;
    return ((await this.#attempt({ type: 'members' }))?.value ?? null) as ReportedMembers | null;
  }

  /** Tries a linearizable read. @returns the last entry that it has applied; `null` if it served none */
  async read(): Promise<number | null> {
    return (await this.#attempt(anyRead))?.place ?? null;
  }

  /** @returns null if it does not answer, or its release does not know the question */
  async ask(question: AdminMessage, withinMs = this.#timeoutMs): Promise<AdminMessage | null> {
    if (this.level < levels.fleets) return null;
    const send = (): void => this.#send(encodeAdmin(question));
    return (await this.#must('admin', send, withinMs)) as AdminMessage | null;
  }

  close(): void {
    this.#link.close();
    this.#questions.close();
  }

  async #attempt(asks: object): Promise<{ readonly value: unknown; readonly place: number } | null> {
    const attempt = (this.#lastAttempt += 1);
    const frame = replicaCodec.encode({ ...asks, boot: this.#boot, attempt });
    const answer = await this.#questions.ask(attempt, this.#timeoutMs, () => this.#send(frame));
    return answer !== null && answer !== true && answer.type === 'reply' ? answer : null;
  }

  /** A replica that does not answer this question counts as lost. */
  async #must(key: Key, send: () => void, withinMs = this.#timeoutMs): Promise<unknown> {
    const answer = await this.#questions.ask(key, withinMs, send);
    if (answer === null) this.#lose(`no response within ${withinMs} ms`);
    return answer;
  }

  /** A link tries the addresses of a name in turn, so a first failure is final only if there is one. */
  async #down(reason: string): Promise<void> {
    const hosts = this.id < 0 ? await hostNames.addressesOf(this.address.host).catch(() => []) : [];
    if (hosts.length < 2) this.#lose(reason);
  }

  #lose(problem: string): void {
    this.problem ??= problem;
    this.close();
  }

  #send(frame: Uint8Array): void {
    this.#link.send(frame);
    this.#link.flush();
  }

  #frame(frame: Uint8Array): boolean {
    if (isAdminFrame(frame)) {
      const answer = decodeAdmin(frame);
      if (answer !== null) this.#questions.answer('admin', answer);
      return answer !== null;
    }
    const message = replicaCodec.decode(frame) as ClientMessage | null;
    if (message?.type === 'welcome') this.#questions.answer('welcome', message);
    if (message?.type === 'reply' || message?.type === 'refusal')
      this.#questions.answer(message.attempt, message);
    return message !== null;
  }
}
