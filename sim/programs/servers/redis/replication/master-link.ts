/** The connection of a replica to its master: asks for what is missing, and runs the master's changes. */
import type { Socket } from 'node:net';
import { connect } from 'node:net';
import { requestOf, Requests } from '../requests.ts';
import type { Server } from '../server.ts';
import type { Replication } from './replication.ts';

/** As ROLE names them. */
export type LinkState = 'connect' | 'connecting' | 'handshake' | 'sync' | 'connected';

export class MasterLink {
  readonly host: string;
  readonly port: number;
  readonly #server: Server;
  readonly #replication: Replication;
  state: LinkState = 'connect';
  #socket: Socket | null = null;
  #requests = new Requests();
  /** Bytes that arrived before the stream begins, and are not read yet. */
  #text = '';
  /** Lines that the master still answers before the next step. */
  #expected = 0;
  /** Whether the master knows who asks. */
  #isIntroduced = false;
  #heardAtMs: number;
  /** Null: it has never been up. */
  downSinceMs: number | null = null;
  /** Bytes of the stream that have arrived. The server has run those up to the offset of its history. */
  #arrived = 0;
  /** Commands of a transaction that has not ended. Its bytes count when it has run. */
  #pending = '';

  constructor(server: Server, replication: Replication, host: string, port: number) {
    this.#server = server;
    this.#replication = replication;
    this.host = host;
    this.port = port;
    this.#heardAtMs = server.nowMs;
  }

  get quietMs(): number {
    return this.#server.nowMs - this.#heardAtMs;
  }
  get arrived(): number {
    return this.#arrived;
  }

  connect(): void {
    this.state = 'connecting';
    this.#text = '';
    this.#pending = '';
    this.#requests = new Requests();
    this.#heardAtMs = Date.now();
    const socket = connect({ host: this.host, port: this.port, noDelay: true });
    this.#socket = socket;
    socket.setEncoding('latin1');
    socket.on('connect', () => {
      this.state = 'handshake';
      this.#expected = 1;
      this.#isIntroduced = false;
      this.#send('PING');
    });
    socket.on('data', (text: string) => {
      if (socket !== this.#socket) return;
      this.#server.nowMs = Date.now();
      this.#heardAtMs = this.#server.nowMs;
      if (this.state === 'connected') this.#run(text);
      else this.#read(text);
      this.#server.flush();
    });
    // A broken connection is also closed, and handled there.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      if (socket === this.#socket) this.#lost();
    });
  }

  /** Ends the connection. @param isFinal whether nobody connects again */
  close(isFinal: boolean): void {
    const socket = this.#socket;
    if (isFinal) this.#socket = null;
    socket?.destroy();
  }

  #lost(): void {
    const wasConnected = this.state === 'connected';
    this.#socket = null;
    this.state = 'connect';
    if (!wasConnected) return;
    this.downSinceMs = Date.now();
    this.connect();
  }

  #send(...words: readonly string[]): void {
    this.#socket?.write(requestOf(words), 'latin1');
  }

  /** Tells the master how far this replica is. */
  confirm(): void {
    if (this.state === 'connected') this.#send('REPLCONF', 'ACK', String(this.#replication.history.offset));
  }

  /* Until the stream begins. */

  #read(text: string): void {
    this.#text += text;
    while (this.state === 'handshake') {
      const line = this.#line();
      if (line === null) return;
      this.#answered(line);
    }
    if (this.state === 'sync') this.#load();
  }

  /** Masters send empty lines while a replica waits. */
  #line(): string | null {
    this.#text = this.#text.replace(/^\n+/, '');
    const end = this.#text.indexOf('\r\n');
    if (end < 0) return null;
    const line = this.#text.slice(0, end);
    this.#text = this.#text.slice(end + 2);
    return line;
  }

  #answered(line: string): void {
    this.#expected -= 1;
    if (this.#expected > 0) return;
    const [word, id, offset] = line.split(' ');
    if (word === '+FULLRESYNC') {
      this.state = 'sync';
      this.#arrived = Number(offset);
      this.#replication.copies(id!);
    } else if (word === '+CONTINUE') {
      this.#replication.continues(id!);
      this.#begin(this.#replication.history.offset);
    } else if (this.#isIntroduced && line === '+OK') {
      this.#expected = 1;
      this.#send('PSYNC', ...this.#replication.continuesFrom());
    } else if (!this.#isIntroduced && /^(\+PONG|-NOAUTH)/.test(line)) this.#introduce();
    else this.close(false);
  }

  #introduce(): void {
    const { settings } = this.#server;
    const password = settings.get('masterauth');
    const asked = [
      ...(password === '' ? [] : [['AUTH', password]]),
      ['REPLCONF', 'listening-port', settings.get('port')],
      ['REPLCONF', 'capa', 'eof', 'capa', 'psync2'],
    ];
    this.#isIntroduced = true;
    this.#expected = asked.length;
    for (const words of asked) this.#send(...words);
  }

  /** The copy of all data has a length in front of it. */
  #load(): void {
    this.#text = this.#text.replace(/^\n+/, '');
    const [head, length] = /^\$(\d+)\r\n/.exec(this.#text) ?? [];
    if (head === undefined || this.#text.length < head.length + Number(length)) return;
    const end = head.length + Number(length);
    const data = this.#text.slice(head.length, end);
    this.#text = this.#text.slice(end);
    this.#replication.loaded(data, this.#arrived);
    this.#begin(this.#arrived);
  }

  #begin(offset: number): void {
    this.state = 'connected';
    this.downSinceMs = null;
    this.#arrived = offset;
    this.#replication.master.queued = null;
    this.confirm();
    const text = this.#text;
    this.#text = '';
    if (text !== '') this.#run(text);
  }

  /* The stream. */

  #run(text: string): void {
    const { master: client, replicas } = this.#replication;
    this.#arrived += text.length;
    this.#requests.add(text);
    for (let words = this.#requests.next(); words !== null; words = this.#requests.next()) {
      this.#pending += requestOf(words);
      const isQuestion = words[0]!.toUpperCase() === 'REPLCONF' && words[1]?.toUpperCase() === 'GETACK';
      if (!isQuestion) this.#server.obey(client, words);
      if (client.queued !== null) continue;
      replicas.forward(this.#pending);
      this.#pending = '';
      if (isQuestion) this.confirm();
    }
  }
}
