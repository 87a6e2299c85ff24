/** The connections of a Sentinel to another server, and when it was heard last. */
import type { Socket } from 'node:net';
import { connect } from 'node:net';
import { requestOf } from '../redis/requests.ts';
import type { Address } from './instance.ts';
import type { Answer } from './replies.ts';
import { Replies } from './replies.ts';

export type Received = (answer: Answer) => void;

/** One connection. Answers come in the order of the commands. */
export class Connection {
  readonly #socket: Socket;
  readonly #waiting: Received[] = [];
  readonly #replies = new Replies();
  readonly openedAtMs = Date.now();
  readonly #ended: () => void;

  /**
   * @param handled is called after the answers that arrived together
   * @param otherwise hears what answers no command: messages
   */
  constructor(
    { host, port }: Address,
    ended: () => void,
    handled: () => void,
    otherwise: Received = () => undefined,
  ) {
    this.#ended = ended;
    this.#socket = connect({ host, port, noDelay: true });
    this.#socket.setEncoding('latin1');
    this.#socket.on('data', (text: string) => {
      this.#replies.add(text);
      for (let answer = this.#replies.next(); answer !== undefined; answer = this.#replies.next())
        (this.#waiting.shift() ?? otherwise)(answer);
      handled();
    });
    this.#socket.on('error', () => undefined);
    this.#socket.on('close', () => this.#ended());
  }

  /** The address of this end. Null until it is connected. */
  get ownAddress(): string | null {
    return this.#socket.localAddress ?? null;
  }
  get pending(): number {
    return this.#waiting.length;
  }

  send(words: readonly string[], heard: Received = () => undefined): void {
    this.#waiting.push(heard);
    this.#socket.write(requestOf(words), 'latin1');
  }

  close(): void {
    this.#waiting.length = 0;
    this.#socket.destroy();
  }
}

export class Link {
  /** For commands, and for messages. Null: not connected. */
  commands: Connection | null = null;
  messages: Connection | null = null;
  isDisconnected = true;
  triedAtMs = 0;
  /** When the oldest PING without an answer was sent. 0: all are answered. */
  unansweredSinceMs = Date.now();
  pingedAtMs = 0;
  /** The latest answer, and the latest that says that the server works. */
  answeredAtMs = Date.now();
  availableAtMs = Date.now();
  messageAtMs = 0;

  get pending(): number {
    return this.commands?.pending ?? 0;
  }

  closeCommands(): void {
    const { commands } = this;
    this.commands = null;
    this.isDisconnected = true;
    commands?.close();
  }
  closeMessages(): void {
    const { messages } = this;
    this.messages = null;
    this.isDisconnected = true;
    messages?.close();
  }
  close(): void {
    this.closeCommands();
    this.closeMessages();
  }
}
