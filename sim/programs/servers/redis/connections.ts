/** The connections of a server: reads requests, and sends answers. */
import type { Server as NetServer, Socket } from 'node:net';
import { createServer } from 'node:net';
import type { Client } from './client.ts';
import { RedisError } from './errors.ts';
import { ProtocolError, Requests } from './requests.ts';
import type { Server } from './server.ts';
import { noteTls } from './unsupported.ts';

interface Connection {
  readonly socket: Socket;
  readonly requests: Requests;
}

export class Connections {
  readonly #all = new Map<Client, Connection>();

  /** Sends the answers of a client, and continues with its next requests. */
  readonly flushed = (client: Client): void => {
    const { socket, requests } = this.#all.get(client)!;
    if (client.output !== '') socket.write(client.output, 'latin1');
    client.output = '';
    // Redis closes the whole connection. What the client still sends is an error for it.
    if (client.closing) socket.end(() => socket.destroy());
    else if (requests.left > 0) this.#work(client);
  };

  /** Runs a client's requests until one has to wait. */
  #work(client: Client): void {
    const { server } = client;
    const { socket, requests } = this.#all.get(client)!;
    try {
      while (!client.closing && client.waiting === null) {
        const { left } = requests;
        const words = requests.next(client.authenticated);
        if (words === null) break;
        // The responses to another server must not count as responses to its last traced request.
        if (client.isServer) client.request = null;
        else server.trace?.take(client, socket, words, left);
        server.take(client, words);
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      client.send(new RedisError(error.message));
      client.closing = true;
    }
    server.flush();
  }

  /** Listens as the settings say. */
  accept(server: Server, ready: () => void): NetServer {
    const net = createServer({ noDelay: true }, (socket) => {
      const { remoteAddress, remotePort, localAddress, localPort } = socket;
      const client = server.connect(`${remoteAddress}:${remotePort}`, `${localAddress}:${localPort}`);
      const requests = new Requests();
      this.#all.set(client, { socket, requests });
      socket.setEncoding('latin1');
      socket.once('data', noteTls);
      socket.on('data', (text: string) => {
        requests.add(text);
        this.#work(client);
      });
      // A broken connection is also closed, and handled there.
      socket.on('error', () => undefined);
      socket.on('close', () => {
        server.disconnect(client);
        this.#all.delete(client);
      });
    });
    return net.listen(server.settings.number('port'), server.settings.get('bind'), ready);
  }
}
