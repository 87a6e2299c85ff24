/** One connection. Its commands run one after another. */
import type { Socket } from 'node:net';
import type { Client } from './commands/request.ts';
import { failed, isGreeting, commandNameOf, replyTo } from './commands/run.ts';
import { awaitsChanges } from './commands/watch.ts';
import { MongoError } from './errors.ts';
import type { Message } from './messages.ts';
import { commandIn, MessageReader, removedRead, replyBytes } from './messages.ts';
import { Pauses } from './pauses.ts';
import type { Server } from './server.ts';
import { Trace } from './trace.ts';
import { numberOf } from './values/numbers.ts';
import type { Doc } from './values/value.ts';

export class Connection {
  readonly #server: Server;
  readonly #socket: Socket;
  readonly #client: Client;
  #lastReplyId = 0;

  constructor(server: Server, socket: Socket) {
    const { connections } = server;
    connections.open += 1;
    socket.on('close', () => (connections.open -= 1));
    this.#server = server;
    this.#socket = socket;
    this.#client = { id: (connections.created += 1), login: null };
    const reader = new MessageReader();
    let answered = Promise.resolve();
    socket.setNoDelay(true).on('error', () => undefined);
    socket.on('data', (data: Buffer) => {
      const messages = reader.read(data);
      let left = messages.reduce((sum, { bytes }) => sum + bytes.length, reader.left);
      for (const message of messages) {
        const command = parsed(message);
        const trace =
          command instanceof MongoError
            ? null
            : Trace.of(command, awaitsChanges(command, server), socket, left);
        left -= message.bytes.length;
        answered = answered.then(() => this.#answer(message, command, trace));
      }
      if (reader.isBroken) socket.destroy();
    });
  }

  async #answer(message: Message, command: Doc | MongoError, trace: Trace | null): Promise<void> {
    const removed = removedRead(message);
    if (removed !== null) return void this.#send(message, removed, message.id, true);
    if (command instanceof MongoError) return void this.#send(message, failed(command), message.id, true);
    // A monitor gets an answer to one `hello` again and again.
    const isStream =
      message.allowsExhaust && isGreeting(command) && Boolean(numberOf(command.get('maxAwaitTimeMS')));
    let [asked, responseTo] = [command, message.id];
    const pauses = new Pauses(trace);
    const caller = {
      server: this.#server,
      client: this.#client,
      watcher: trace,
      giveWay: () => pauses.giveWay(),
    };
    do {
      const reply = await replyTo(asked, caller);
      if (isStream) asked = new Map(command).set('topologyVersion', reply.get('topologyVersion') ?? null);
      responseTo = this.#send(message, reply, responseTo, !isStream, trace);
    } while (isStream && asked.get('topologyVersion') !== null && this.#socket.writable);
  }

  /** @returns the id of the reply */
  #send(message: Message, reply: Doc, responseTo: number, isLast: boolean, trace?: Trace | null): number {
    const id = (this.#lastReplyId += 1);
    if (!message.wantsReply || !this.#socket.writable) return id;
    const bytes = replyBytes(message, { id, responseTo, isLast }, reply);
    trace?.answered(reply, bytes.length);
    this.#socket.write(bytes);
    return id;
  }
}

function parsed(message: Message): Doc | MongoError {
  try {
    const command = commandIn(message);
    if (!message.isLegacy || isGreeting(command)) return command;
    const text = `Unsupported OP_QUERY command: ${commandNameOf(command)}. The client driver may require an upgrade.`;
    return new MongoError('UnsupportedOpQueryCommand', text);
  } catch (error) {
    if (error instanceof MongoError) return error;
    throw error;
  }
}
