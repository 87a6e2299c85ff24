/** A conversation holds what both ends of a connection know about it in a recorded run. */
import type { CallStack } from '../../../core/observe-requests.ts';
import type { Ports } from '../../../core/ports.ts';
import { Splitter } from '../wire/splitter.ts';
import type { Writer } from './origins.ts';
import { knownProtocols } from './protocols.ts';

/** From this byte on, a connection carries data of this request. With HTTP/2, from this stream on. */
export interface Mark {
  readonly from: number;
  readonly request: string;
  /** Null unless the run is recorded. */
  readonly writer: Writer | null;
}

/** Something that the reader will get when it has read up to byte `to`. */
interface Coming {
  readonly to: number;
  /** The request that it answers. */
  readonly answers?: string;
  /** The reader works on this cause when it reads the data. */
  readonly cause: string;
}

/** The data that one end sends. */
export class Flow {
  readonly marks: Mark[] = [];
  /** Numbers of bytes. With TLS, of the plain text. */
  written = 0;
  read = 0;
  readonly coming: Coming[] = [];

  /** Removes what the reader has got. */
  takeArrived(): readonly Coming[] {
    const waiting = this.coming.findIndex(({ to }) => to > this.read);
    return this.coming.splice(0, waiting < 0 ? Infinity : waiting);
  }

  markAt(byte: number): Mark | undefined {
    return this.marks.findLast(({ from }) => from <= byte);
  }
}

export class Conversation {
  readonly name: string;
  readonly ofClient = new Flow();
  readonly ofServer = new Flow();
  readonly splitter = new Splitter(knownProtocols());
  /** The marks of HTTP/2. */
  readonly streams: Mark[] = [];
  /** The causes of the requests to a database that have no answer yet. */
  readonly causes = new Map<string, string>();
  /** Whether a built-in database takes its requests, and whether such a server is its client. */
  isWithDatabase = false;
  isFromBuiltIn = false;
  /** The stack that has sent its latest HTTP request. */
  headStack: CallStack | undefined;
  /** Whether answers have settled promises of the client. */
  usesPromises = false;
  /** Whether the notes for checks, and those for people, have told its beginning. */
  isOpened = false;
  isBegun = false;
  /** Whether its latest SQL statement left a transaction open. */
  isInTransaction = false;
  /** Neither end follows it. */
  isUntraced = false;

  constructor(name: string) {
    this.name = name;
  }
}

/**
 * The conversations of each world, under the object that stands for its network. A run is repeated for its
 * timeline, and the connections of the repetition have the same names. If the two worlds shared a
 * conversation, the second would count its bytes from where the first had stopped.
 */
const byNetwork = new Map<Ports['lan'], Map<string, Conversation>>();

export function conversationNamed({ lan }: Ports, name: string): Conversation {
  const conversations = byNetwork.get(lan) ?? new Map<string, Conversation>();
  const conversation = conversations.get(name) ?? new Conversation(name);
  byNetwork.set(lan, conversations.set(name, conversation));
  return conversation;
}

export function forgetConversations(): void {
  byNetwork.clear();
}
