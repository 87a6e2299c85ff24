/** One connection. Its commands run one after another. */
import type { Socket } from 'node:net';
import type { Client } from './commands/request.ts';
import { failed, isGreeting, nameOf, replyTo } from './commands/run.ts';
import { MongoError } from './errors.ts';
import type { Message } from './messages.ts';
import { commandIn, MessageReader, replyBytes } from './messages.ts';
import { drawPauses } from './pauses.ts';
import type { Server } from './server.ts';
import { numberOf } from './values/numbers.ts';
import type { Doc } from './values/value.ts';

export class Connection {
  readonly #server: Server;
  readonly #socket: Socket;
  readonly #client: Client;
  #lastReplyId = 0;

  constructor(server: Server, socket: Socket, id: number) {
    this.#server = server;
    this.#socket = socket;
    this.#client = { id, login: null };
    const reader = new MessageReader();
    let answered = Promise.resolve();
    socket.setNoDelay(true).on('error', () => undefined);
    socket.on('data', (data: Buffer) => {
      for (const message of reader.read(data)) answered = answered.then(() => this.#answer(message));
      if (reader.isBroken) socket.destroy();
    });
  }

  async #answer(message: Message): Promise<void> {
    const command = parsed(message);
    if (command instanceof MongoError) return void this.#send(message, failed(command), message.id, true);
    // A monitor gets an answer to one `hello` again and again.
    const isStream =
      message.allowsExhaust && isGreeting(command) && Boolean(numberOf(command.get('maxAwaitTimeMS')));
    let [asked, responseTo] = [command, message.id];
    do {
      const reply = await replyTo(asked, {
        server: this.#server,
        client: this.#client,
        giveWay: drawPauses(),
      });
      if (isStream) asked = new Map(command).set('topologyVersion', reply.get('topologyVersion') ?? null);
      responseTo = this.#send(message, reply, responseTo, !isStream);
    } while (isStream && asked.get('topologyVersion') !== null && this.#socket.writable);
  }

  /** @returns the id of the reply */
  #send(message: Message, reply: Doc, responseTo: number, isLast: boolean): number {
    const id = (this.#lastReplyId += 1);
    if (message.wantsReply && this.#socket.writable)
      this.#socket.write(replyBytes(message, { id, responseTo, isLast }, reply));
    return id;
  }
}

function parsed(message: Message): Doc | MongoError {
  try {
    const command = commandIn(message);
    if (!message.isLegacy || isGreeting(command)) return command;
    const text = `Unsupported OP_QUERY command: ${nameOf(command)}. The client driver may require an upgrade.`;
    return new MongoError('UnsupportedOpQueryCommand', text);
  } catch (error) {
    if (error instanceof MongoError) return error;
    throw error;
  }
}
