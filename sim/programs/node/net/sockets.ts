/** TCP and Unix sockets, as Node's library asks the operating system for them. */
import { isIPv4, isIPv6 } from 'node:net';
import type { Ports } from '../../../../core/ports.ts';
import type { Connection } from '../../../streams/connection.ts';
import { lanOf } from '../../../streams/lan.ts';
import { completed } from '../../engine/binding-refusals.ts';
import type { Binding } from '../../engine/binding.ts';
import { isLocal, isLoopback, isOwn, stateOfAddress } from '../../network/addresses.ts';
import type { Parcel, Passed } from '../../network/shared-socket.ts';
import { SocketTap } from '../../trace/wiretap.ts';
import type { SocketFiles } from '../fs/socket-files.ts';
import type { Request, Surroundings } from '../handles/handle.ts';
import { defineOwner, handleClassFor, watchOwner } from '../handles/handle.ts';
import { Connected } from './connected.ts';

interface Endpoint {
  readonly address: string;
  readonly family: string;
  readonly port: number;
}

interface Ends {
  readonly local: Endpoint | null;
  readonly remote: Endpoint | null;
}

/** All programs share the class, which keeps the engine's caches warm. */
export class TCP extends Connected {
  get resource(): string {
    return this.isServer ? 'TCPServerWrap' : 'TCPSocketWrap';
  }
  readonly #addresses: Map<number, string>;
  /** TLS takes `tap` over, perhaps before there is a connection. */
  readonly #tap: SocketTap | null;
  #local: Endpoint | null = null;
  #remote: Endpoint | null = null;

  constructor(around: Surroundings) {
    super(around);
    this.#addresses = around.guest.machine.addresses;
    this.#tap = SocketTap.of(around.guest);
    this.tap = this.#tap;
  }
  protected override onConnection({ address }: Connection, isAccepted: boolean): void {
    this.#tap?.uses(address, !isAccepted);
  }
  /** The handle of a connection that another process has sent. */
  static of(around: Surroundings, ends: Ends): TCP {
    const handle = new TCP(around);
    handle.#local = ends.local;
    handle.#remote = ends.remote;
    return handle;
  }
  protected override get ends(): Ends {
    return { local: this.#local, remote: this.#remote };
  }

  bind(address: string, port: number): number {
    return this.#bind(address, port, 'IPv4');
  }
  bind6(address: string, port: number): number {
    return this.#bind(address, port, 'IPv6');
  }
  #bind(address: string, wanted: number, family: string): number {
    const { guest, code } = this.around;
    if (!isOwn(guest.ports, address)) return code('EADDRNOTAVAIL');
    const port = wanted === 0 ? guest.sockets.freePort() : wanted;
    if (wanted === 0) guest.machine.chosenPorts.add(port);
    if (guest.sockets.listening.includes(port)) return code('EADDRINUSE');
    this.#local = { address, family, port };
    return 0;
  }
  listen(): number {
    const { guest } = this.around;
    const { address, family, port } = this.#local!;
    this.#addresses.set(port, address);
    const accept = (connection: Connection): TCP =>
      new TCP(this.around).#accepts(connection, family === 'IPv6');
    const { localhost } = guest.machine;
    localhost?.listens('tcp', guest.ports.node, port);
    return this.listenOn(port, accept, localhost === null && isLoopback(address));
  }
  /** @param isMapped whether the server also listens for IPv6 */
  #accepts({ address: { peer, peerPort, port } }: Connection, isMapped: boolean): this {
    const { ports, machine } = this.around.guest;
    const isLocalPeer = peer === ports.node || machine.localhost?.isCaller('tcp', peer, peerPort) === true;
    const own = ownAddressFor(ports, isLocalPeer);
    const chosen = peer === ports.node ? this.#addresses.get(peerPort) : undefined;
    const [family, prefix] = isMapped ? ['IPv6', '::ffff:'] : ['IPv4', ''];
    this.#remote = {
      address: `${prefix}${chosen ?? (isLocalPeer ? own : lanOf(ports).addressOf(peer))}`,
      family,
      port: peerPort,
    };
    this.#local = { address: `${prefix}${own}`, family, port };
    return this;
  }

  connect(request: Request, address: string, port: number): number {
    return this.#connect(request, { address, family: 'IPv4', port });
  }
  connect6(request: Request, address: string, port: number): number {
    return this.#connect(request, { address, family: 'IPv6', port });
  }
  #connect(request: Request, to: Endpoint): number {
    const { guest, code } = this.around;
    const { node } = guest.ports;
    const localhost = isLocal(to.address) ? guest.machine.localhost : null;
    const host = localhost?.hostOf('tcp', to.port, node) ?? guest.hostsOf(to.address)[0];
    const state = stateOfAddress(guest.ports, to.address);
    if (host === undefined || state === 'unknown') this.complete(request, code('EHOSTUNREACH'));
    // A server for one family of addresses is not found by the other.
    else if (host === node && isIPv6(to.address) && isIPv4(this.#addresses.get(to.port) ?? ''))
      this.complete(request, code('ECONNREFUSED'));
    else {
      const chosen = this.#local;
      const options = { ownPort: chosen?.port, hasLeft: state === 'left' };
      const { port } = this.connectTo(request, host, to.port, options).address;
      this.#remote = to;
      const address = ownAddressFor(guest.ports, host === node || localhost !== null);
      this.#local = { address, family: 'IPv4', port, ...chosen };
      localhost?.calls('tcp', node, port);
      if (chosen !== null) this.#addresses.set(port, chosen.address);
    }
    return 0;
  }

  getsockname(out: object): number {
    Object.assign(out, this.#local);
    return this.#local === null ? this.around.code('EBADF') : 0;
  }
  getpeername(out: object): number {
    Object.assign(out, this.#remote);
    return this.#remote === null ? this.around.code('ENOTCONN') : 0;
  }
  setNoDelay(): number {
    return 0;
  }
}

export function makeTcp(around: Surroundings): Binding {
  return { TCP: handleClassFor(TCP, [around]), TCPConnectWrap: class TCPConnectWrap {} };
}

function ownAddressFor(ports: Ports, isLocalPeer: boolean): string {
  return isLocalPeer ? '127.0.0.1' : lanOf(ports).addressOf(ports.node);
}

/** Once for each thread, before its first program. */
export function completeTcp(): void {
  watchOwner(TCP, (handle, socket) => handle.owned(socket));
  defineOwner(TCP);
  completed('tcp_wrap', { TCP });
}

/**
 * Unix sockets and pipes connect programs of one host. Here, each path stands for a port.
 * @param files returns those of the sockets
 */
export function makePipe(around: Surroundings, real: Binding, files: () => SocketFiles): Binding {
  const { guest, code } = around;
  const ports = guest.machine.socketPorts;
  const { IPC } = real['constants'] as { readonly IPC: number };

  class Pipe extends Connected {
    readonly resource = 'PipeWrap';
    #path = '';
    #port = 0;
    #unbind = (): void => {};
    /** Whether it carries the messages between a parent and a child. */
    readonly #isChannel: boolean;
    /** Node's library takes it with the next data. */
    pendingHandle: Connected | null = null;

    constructor(type?: number) {
      super(around);
      this.#isChannel = type === IPC;
    }
    /** Each message has its own request, and may bring a socket. */
    protected override receiveParcels(parcels: readonly Parcel[]): void {
      if (!this.#isChannel) return super.receiveParcels(parcels);
      for (const parcel of parcels) {
        if (parcel.passed !== undefined) this.pendingHandle = handleOf(parcel.passed);
        super.receiveParcels([parcel]);
      }
    }
    bind(path: string): number {
      const name = files().nameOf(path);
      const error = files().create(name, ports.has(name));
      if (error !== null) return code(error);
      this.#path = name;
      this.#port = guest.sockets.freePort();
      ports.set(name, this.#port);
      // Another server may have taken its place.
      this.#unbind = guest.sockets.own(() => ports.get(name) === this.#port && ports.delete(name));
      return 0;
    }
    listen(): number {
      return this.listenOn(this.#port, () => new Pipe());
    }
    connect(request: Request, path: string): number {
      const name = files().nameOf(path);
      const port = ports.get(name);
      if (port === undefined) this.complete(request, code(files().has(name) ? 'ECONNREFUSED' : 'ENOENT'));
      else this.connectTo(request, guest.ports.node, port);
      return 0;
    }
    fchmod(bits: number): number {
      files().permit(this.#path, bits);
      return 0;
    }
    protected override closes(): void {
      this.#unbind();
      if (this.#path !== '') files().remove(this.#path);
      super.closes();
    }
  }
  function handleOf({ socket, ends, release }: Passed): Connected {
    const handle = ends === null ? new Pipe() : TCP.of(around, ends as Ends);
    handle.useShared(socket);
    release();
    return handle;
  }
  watchOwner(Pipe, (handle, socket) => handle.owned(socket));
  class PipeConnectWrap {}
  return { Pipe, PipeConnectWrap };
}
