/**
 * Datagram sockets (UDP), as Node's library asks the operating system for them. The world transports
 * datagrams anyway.
 */
import { Buffer } from 'node:buffer';
import type { Binding } from '../../engine/binding.ts';
import { completed } from '../../engine/binding-refusals.ts';
import { unsupported } from '../../errors/errors.ts';
import { isLocal, isLoopback, isOwn, stateOfAddress } from '../../network/addresses.ts';
import { lanOf } from '../../../streams/lan.ts';
import type { Datagram } from '../../network/machine-network.ts';
import type { ActiveHandle } from '../../program/active-resources.ts';
import type { Guest } from '../../program/guest.ts';
import { readsDatagram, sendsDatagram } from '../../trace/wiretap.ts';
import type { Request, Surroundings } from '../handles/handle.ts';
import { defineOwner, Handle, handleClassFor } from '../handles/handle.ts';

/** The greatest size of a datagram. */
const BYTES_MAX = 65_507;
/** Linux gives twice the size that is asked for. */
const BUFFER_BYTES = 212_992;

interface Endpoint {
  readonly address: string;
  readonly port: number;
}

type Send = [request: Request, chunks: readonly Uint8Array[], count: number, ...rest: unknown[]];

/** What the sockets of one program have in common. */
interface UdpPorts {
  /** The sockets at each port, the newest first. As on Linux, that one receives. */
  readonly bound: Map<number, UDP[]>;
  /** The flag with which a socket may bind to a port that is taken. */
  readonly reuses: number;
}

/** All programs share the class, which keeps the engine's caches warm. */
export class UDP extends Handle implements ActiveHandle {
  readonly resource = 'UDPWrap';
  declare onmessage: (length: number, handle: UDP, data?: Buffer, from?: object) => void;
  readonly #ports: UdpPorts;
  #local: (Endpoint & { readonly family: string }) | null = null;
  #peer: Endpoint | null = null;
  #isReceiving = false;
  readonly #bytes = [BUFFER_BYTES, BUFFER_BYTES];

  constructor(around: Surroundings, ports: UdpPorts) {
    super(around);
    this.#ports = ports;
  }
  get keepsRunning(): boolean {
    return this.#isReceiving && this.hasRef();
  }

  bind(address: string, port: number, flags: number): number {
    return this.#bind(address, port, flags, 'IPv4');
  }
  bind6(address: string, port: number, flags: number): number {
    return this.#bind(address, port, flags, 'IPv6');
  }
  #bind(address: string, wanted: number, flags: number, family: string): number {
    const { guest, code } = this.around;
    const { bound, reuses } = this.#ports;
    if (this.#local !== null) return code('EINVAL');
    if (!isOwn(guest.ports, address)) return code('EADDRNOTAVAIL');
    // Programs may give anything here, such as a callback.
    const port = Number(wanted) >>> 0 || guest.sockets.freePort();
    const others = bound.get(port) ?? [];
    const isTaken = others.length > 0 || guest.sockets.isBoundByOther(port);
    if (isTaken && (flags & reuses) === 0) return code('EADDRINUSE');
    bound.set(port, [this, ...others]);
    this.#local = { address, port, family };
    guest.machine.localhost?.listens('udp', guest.ports.node, port);
    guest.sockets.bindDatagrams(port, (host, datagram) => {
      const newest = bound.get(port)![0]!;
      newest.soon(() => newest.#receive(host, datagram));
    });
    return 0;
  }
  #mustBeBound(): number {
    return this.#local === null ? this.#bind('0.0.0.0', 0, 0, 'IPv4') : 0;
  }

  connect(address: string, port: number): number {
    return this.#connect(address, port);
  }
  // Node's library puts it in the place of `connect`.
  connect6(address: string, port: number): number {
    return this.#connect(address, port);
  }
  #connect(address: string, port: number): number {
    if (this.#peer !== null) return this.around.code('EISCONN');
    this.#peer = { address, port };
    return this.#mustBeBound();
  }
  disconnect(): number {
    if (this.#peer === null) return this.around.code('ENOTCONN');
    this.#peer = null;
    return 0;
  }

  send(...args: Send): number {
    return this.#send(...args);
  }
  send6(...args: Send): number {
    return this.#send(...args);
  }
  /**
   * A connected socket gives no address.
   * @returns the number of an error, or 0: the request completes later
   */
  #send(...[request, chunks, , ...rest]: Send): number {
    const { guest, code } = this.around;
    const hasCallback = rest.at(-1) === true;
    const { port, address } =
      typeof rest[0] === 'number' ? { port: rest[0], address: rest[1] as string } : this.#peer!;
    const data = joined(chunks);
    if (data.length > BYTES_MAX) return code('EMSGSIZE');
    const error = this.#mustBeBound();
    if (error !== 0) return error;
    const host = hostAt(guest, address, port);
    if (host !== undefined && stateOfAddress(guest.ports, address) === 'current') {
      if (isLocal(address)) guest.machine.localhost?.calls('udp', guest.ports.node, this.#local!.port);
      sendsDatagram(guest, host, port, data);
      guest.sockets.send(host, { udp: true, from: this.#local!.port, to: port, data });
    }
    // Without a callback, the program did not ask.
    if (hasCallback) this.soon(() => request.oncomplete(0, data.length));
    return 0;
  }
  #receive(host: number, { from, data, isRefusal }: Datagram): void {
    const { guest, code } = this.around;
    if (this.isClosed || !this.#isReceiving) return;
    const { localhost } = guest.machine;
    if (host !== guest.ports.node && localhost === null && isLoopback(this.#local!.address)) return;
    const isLocalPeer = host === guest.ports.node || localhost?.isCaller('udp', host, from) === true;
    const address = isLocalPeer ? '127.0.0.1' : lanOf(guest.ports).addressOf(host);
    const peer = this.#peer;
    const isPeer =
      peer?.port === from &&
      [hostAt(guest, peer.address, from), ...guest.hostsOf(peer.address)].includes(host);
    if (peer !== null && !isPeer) return;
    readsDatagram(guest, data);
    if (isRefusal !== true)
      this.onmessage(data.length, this, Buffer.from(data), {
        address,
        family: 'IPv4',
        port: from,
        size: data.length,
      });
    // Only connected sockets get this error.
    else if (isPeer) this.onmessage(code('ECONNREFUSED'), this);
  }
  recvStart(): number {
    this.#isReceiving = true;
    this.around.guest.activeResources.handles.add(this);
    return this.#mustBeBound();
  }
  recvStop(): number {
    this.#isReceiving = false;
    return 0;
  }
  protected override closes(): void {
    const { guest } = this.around;
    const { bound } = this.#ports;
    guest.activeResources.handles.delete(this);
    if (this.#local === null) return;
    const { port } = this.#local;
    const others = bound.get(port)!.filter((one) => one !== this);
    bound.set(port, others);
    if (others.length === 0) guest.sockets.bindDatagrams(port, null);
  }

  getsockname(out: object): number {
    Object.assign(out, this.#local);
    return this.#local === null ? this.around.code('EBADF') : 0;
  }
  getpeername(out: object): number {
    Object.assign(out, this.#peer, { family: 'IPv4' });
    return this.#peer === null ? this.around.code('ENOTCONN') : 0;
  }
  /** @param size 0: it only asks */
  bufferSize(size: number, isReceive: boolean, context: object): number | undefined {
    if (size > 0x7fff_ffff) {
      Object.assign(context, {
        errno: this.around.code('EINVAL'),
        code: 'EINVAL',
        message: 'invalid argument',
        syscall: isReceive ? 'uv_recv_buffer_size' : 'uv_send_buffer_size',
      });
      return undefined;
    }
    const i = Number(isReceive);
    if (size > 0) this.#bytes[i] = size * 2;
    return this.#bytes[i];
  }
  getSendQueueSize(): number {
    return 0;
  }
  getSendQueueCount(): number {
    return 0;
  }
  setTTL(ttl: number): number {
    return ttl < 1 || ttl > 255 ? this.around.code('EINVAL') : 0;
  }
}

export class SendWrap {}

export function makeUdp(around: Surroundings, real: Binding): Binding {
  const { UV_UDP_REUSEADDR: reuses } = real['constants'] as { UV_UDP_REUSEADDR: number };
  return { UDP: handleClassFor(UDP, [around, { bound: new Map(), reuses }]), SendWrap };
}

/** Once for each thread, before its first program. */
export function completeUdp(): void {
  for (const name of ['setBroadcast', 'setMulticastTTL', 'setMulticastLoopback', 'setMulticastInterface'])
    Object.defineProperty(UDP.prototype, name, { value: () => 0 });
  const refuse = (): never => {
    throw unsupported('multicast', 'Send to each host by its name.');
  };
  for (const kind of ['Membership', 'SourceSpecificMembership'])
    for (const verb of ['add', 'drop']) Object.defineProperty(UDP.prototype, verb + kind, { value: refuse });
  defineOwner(UDP);
  completed('udp_wrap', { UDP, SendWrap });
}

function hostAt(guest: Guest, address: string, port: number): number | undefined {
  const local = isLocal(address) ? guest.machine.localhost?.hostOf('udp', port, guest.ports.node) : null;
  return local ?? guest.hostsOf(address)[0];
}

/** A copy, because the program may change its buffers while the datagram travels. */
function joined(chunks: readonly ArrayBufferView[]): Uint8Array {
  const data = new Uint8Array(chunks.reduce((sum, { byteLength }) => sum + byteLength, 0));
  let offset = 0;
  for (const chunk of chunks) {
    data.set(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength), offset);
    offset += chunk.byteLength;
  }
  return data;
}
