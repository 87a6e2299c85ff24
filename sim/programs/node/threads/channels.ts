/**
 * `MessageChannel`, `MessagePort` and `BroadcastChannel` of one program. Each message is a separate callback.
 */
import { inspect } from 'node:util';
import type { NodeEventTarget } from '../../engine/private-parts.ts';
import { eventTargets } from '../../engine/private-parts.ts';
import { nodeError } from '../../errors/errors.ts';
import type { ActiveHandle } from '../../program/active-resources.ts';
import type { Guest } from '../../program/guest.ts';
import { perBoot } from '../../program/per-boot.ts';
import { copyOf, markOf, PORT_MARK, withPorts } from './clone.ts';
import type { Message } from './mailbox.ts';
import { Mailbox } from './mailbox.ts';
import type { Subscriber } from './thread.ts';
import { threadOf } from './thread.ts';

export interface Port extends NodeEventTarget {
  postMessage(value: unknown, transfer?: unknown): void;
  close(): void;
  ref(): void;
  unref(): void;
}

export interface Channels {
  readonly classes: { readonly [name in 'MessageChannel' | 'MessagePort' | 'BroadcastChannel']: unknown };
  readonly portOf: (mailbox: Mailbox) => Port;
  /** Copies a value, and takes the ports of the transfer list from this thread. */
  readonly pack: (value: unknown, transfer?: unknown) => Message;
  readonly unpack: (message: Message) => unknown;
  readonly receiveMessageOnPort: (port: unknown) => { readonly message: unknown } | undefined;
}

export const channelsOf = perBoot(makeChannels);

function makeChannels(guest: Guest): Channels {
  const targets = eventTargets();
  /** Ports without an entry have closed or moved. */
  const open = new Map<object, Mailbox>();
  let closesAtEnd = false;

  class MessageEvent extends Event {
    readonly data: unknown;
    readonly ports: readonly object[];
    readonly origin = '';
    readonly lastEventId = '';
    readonly source = null;
    constructor(type: string, data: unknown, ports: readonly object[] = []) {
      super(type);
      this.data = data;
      this.ports = ports;
    }
  }

  class MessagePort extends targets.NodeEventTarget implements Port {
    readonly #inUse: ActiveHandle = {
      resource: 'MessagePort',
      keepsRunning: true,
      hasRef: () => true,
      user: this,
    };
    #isStarted = false;
    /** The ports that came with the current message. */
    #arrived: readonly object[] = [];

    constructor(mailbox: unknown) {
      if (!(mailbox instanceof Mailbox))
        throw nodeError('ERR_CONSTRUCT_CALL_INVALID', 'Constructor cannot be called', TypeError);
      super();
      Object.defineProperty(this, PORT_MARK, { get: () => markOf(this), enumerable: true });
      const thread = threadOf(guest);
      if (!closesAtEnd) guest.life.atEnd(() => open.forEach((one) => one.close(thread)));
      closesAtEnd = true;
      open.set(this, mailbox);
      mailbox.readBy({
        thread,
        isStarted: () => this.#isStarted,
        receive: guest.bound((message: Message) => message.within(() => this.#receive(message))),
        closed: () => this.close(),
      });
    }

    postMessage(...[value, transfer]: unknown[]): void {
      const message = pack(value, transfer, this);
      const thread = threadOf(guest);
      const peer = open.get(this)?.peer ?? null;
      if (peer !== null) peer.put(thread, message);
      else for (const one of message.moved) one.close(thread);
    }
    start(): void {
      if (this.#isStarted) return;
      this.#isStarted = true;
      open.get(this)?.wake();
    }
    close(callback?: unknown): void {
      if (typeof callback === 'function') this.once('close', callback as () => void);
      MessagePort.detach(this)?.close(threadOf(guest));
    }
    ref(): void {
      if (open.has(this)) guest.activeResources.handles.add(this.#inUse);
    }
    unref(): void {
      guest.activeResources.handles.delete(this.#inUse);
    }
    hasRef(): boolean {
      return guest.activeResources.handles.has(this.#inUse);
    }

    /** The port ends for this thread. @returns its mailbox, unless it has ended before */
    static detach(port: MessagePort): Mailbox | undefined {
      const mailbox = open.get(port);
      if (!open.delete(port)) return undefined;
      mailbox!.readBy(null);
      port.unref();
      guest.io(threadOf(guest), () => port.dispatchEvent(new Event('close')));
      return mailbox;
    }

    #receive({ value, moved }: Message): void {
      this.#arrived = moved.map(portOf);
      this.emit('message', withPorts(value, this.#arrived));
    }

    /*
     * Node's class calls these. The first listener for messages starts a port, and the program then waits for
     * it.
     */

    [targets.kCreateEvent](value: unknown, type: string): Event {
      return type === 'message'
        ? new MessageEvent(type, value, this.#arrived)
        : inherited(this, targets.kCreateEvent, [value, type]);
    }
    [targets.kNewListener](...args: unknown[]): void {
      if (args[0] === 1 && args[1] === 'message') {
        this.ref();
        this.start();
      }
      inherited(this, targets.kNewListener, args);
    }
    [targets.kRemoveListener](...args: unknown[]): void {
      if (args[0] === 0 && args[1] === 'message') {
        this.#isStarted = false;
        this.unref();
      }
      inherited(this, targets.kRemoveListener, args);
    }
    [inspect.custom](): string {
      return `MessagePort ${inspect(open.has(this) ? { active: true, refed: this.hasRef() } : { active: false })}`;
    }
  }

  const inherited = <T>(port: object, key: symbol, args: readonly unknown[]): T =>
    Reflect.apply(Reflect.get(targets.NodeEventTarget.prototype as object, key) as () => T, port, args) as T;
  const portOf = (mailbox: Mailbox): MessagePort => new MessagePort(mailbox);
  const unpack = ({ value, moved }: Message): unknown => withPorts(value, moved.map(portOf));
  const pack = (given: unknown, transfer?: unknown, through?: object): Message => {
    const { value, ports } = copyOf(given, transfer);
    if (ports.some((port) => port === through))
      throw new DOMException('Transfer list contains source port', 'DataCloneError');
    if (ports.some((port) => !open.has(port)))
      throw new DOMException('MessagePort in transfer list is already detached', 'DataCloneError');
    const moved = ports.map((port) => MessagePort.detach(port as MessagePort)!);
    return { value, moved, within: threadOf(guest).follow() };
  };

  class MessageChannel {
    readonly port1: Port;
    readonly port2: Port;
    constructor() {
      const [one, other] = Mailbox.pair();
      this.port1 = portOf(one);
      this.port2 = portOf(other);
    }
  }

  /** The port through which each `BroadcastChannel` receives. */
  const receivers = new WeakMap<object, Port>();

  class BroadcastChannel extends EventTarget {
    readonly #subscriber: Subscriber;

    constructor(...given: unknown[]) {
      if (given.length === 0)
        throw nodeError('ERR_MISSING_ARGS', 'The "name" argument must be specified', TypeError);
      super();
      const mailbox = new Mailbox();
      const port = portOf(mailbox);
      port.on('message', (data) => this.dispatchEvent(new MessageEvent('message', data)));
      receivers.set(this, port);
      this.#subscriber = {
        name: String(given[0]),
        post: (from, value) => mailbox.put(from, { ...copyOf(value), moved: [], within: from.follow() }),
      };
      const { subscribers } = threadOf(guest).process;
      subscribers.add(this.#subscriber);
      guest.life.atEnd(() => subscribers.delete(this.#subscriber));
    }
    get name(): string {
      return this.#subscriber.name;
    }
    postMessage(given: unknown): void {
      const thread = threadOf(guest);
      const { subscribers } = thread.process;
      if (!subscribers.has(this.#subscriber))
        throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
      const { value } = copyOf(given);
      for (const one of subscribers)
        if (one !== this.#subscriber && one.name === this.name) one.post(thread, value);
    }
    close(): void {
      threadOf(guest).process.subscribers.delete(this.#subscriber);
      receivers.get(this)!.close();
    }
    ref(): this {
      receivers.get(this)!.ref();
      return this;
    }
    unref(): this {
      receivers.get(this)!.unref();
      return this;
    }
  }

  for (const { prototype } of [MessagePort, BroadcastChannel])
    for (const type of ['message', 'messageerror']) targets.defineEventHandler(prototype, type);

  const receiveMessageOnPort: Channels['receiveMessageOnPort'] = (given) => {
    const port = receivers.get(given as object) ?? given;
    if (!(port instanceof MessagePort))
      throw nodeError(
        'ERR_INVALID_ARG_TYPE',
        'The "port" argument must be a MessagePort instance',
        TypeError,
      );
    const message = open.get(port)?.take();
    return message === undefined ? undefined : { message: unpack(message) };
  };

  const classes = { MessageChannel, MessagePort, BroadcastChannel };
  return { classes, portOf, pack, unpack, receiveMessageOnPort };
}
