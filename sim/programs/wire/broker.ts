/** How to find the messages that programs pass each other through a server, in its channels or queues. */
export interface Broker {
  /** For one direction of one connection. */
  newReader(isClient: boolean): { read(chunk: Uint8Array): readonly Words[] };
  meaningOf(command: readonly Uint8Array[]): BrokerCommand;
}

/** A command of a client, or one text that the server sends. */
export interface Words {
  readonly words: readonly Uint8Array[];
  /** The position of their end in the latest chunk. */
  readonly to: number;
}

export interface BrokerCommand {
  readonly posts?: readonly { readonly channel: string; readonly data: Uint8Array }[];
  /** The channels from which the client now takes messages: by name, and by a regular expression. */
  readonly reads?: readonly string[];
  readonly patterns?: readonly string[];
}
