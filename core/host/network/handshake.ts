/**
 * The first messages on a connection. The process that connects sends `greeting`. The other one answers
 * `accepted`, or `refused` with a code and a reason, and closes the connection. Without TLS, both first
 * prove that they run as the same user (same-user.ts).
 *
 * A greeting has the random *instance* of the replica's folder. A replica that lost its folder and starts
 * again with an empty one has forgotten votes and entries that others count on. It has another instance, and
 * is refused.
 */
import { ByteReader, ByteWriter, crc32c } from '../../bytes.ts';
import { limits } from '../../errors.ts';
import { levels } from '../../level.ts';
import type { MachineId } from '../../machine/user/versions.ts';

/** Version of the messages' format. */
export const protocolVersion = 1;

/** "SGLS": tells another protocol from an older version of this one. */
const magic = 0x534c_4753;

/** One start of a replica, with a random number: a folder that was put back from a copy has others. */
export interface Start {
  readonly boot: number;
  readonly mark: number;
}

/**
 * A replica describes its folder, so that its peers notice a wrong one. Versions that do not know changes of
 * members tell nothing.
 */
export interface FolderReport {
  /** How many replicas founded the group; 0: this one joined it later. */
  readonly founders: number;
  /** The replica's last starts, this one included. */
  readonly starts: readonly Start[];
  /** Where its log ended at this start. */
  readonly lastIndex: number;
  /** The replica's log was damaged, so it may end early. */
  readonly repairing: boolean;
  /** The level of its release (core/level.ts). */
  readonly level: number;
  /** The versions of the user's machine that it can run. */
  readonly machines: readonly MachineId[];
}

export function levelOf(report: FolderReport | null): number {
  return report?.level ?? levels.first;
}

/** The process that connects sends the greeting. It is a replica or a client. */
export interface Greeting {
  readonly kind: 'greeting';
  readonly protocol: number;
  readonly cluster: string;
  readonly role: 'replica' | 'client';
  /** Id of the replica; for a client a random number. */
  readonly id: number;
  /** Instance of the replica's folder; empty for a client. */
  readonly instance: string;
  /** How often the process has started. */
  readonly boot: number;
  /** Id of the replica that it wants to reach. A client may be wrong: it learns the id from the answer. */
  readonly target: number;
  readonly report: FolderReport | null;
}

/** The replica that accepts sends this answer. */
export interface Accepted {
  readonly kind: 'accepted';
  readonly id: number;
  readonly instance: string;
  readonly boot: number;
  readonly report: FolderReport | null;
}

/** Up to this entry, the sender's log is durable and committed, so it never ends earlier again. */
export interface Reached {
  readonly kind: 'reached';
  readonly index: number;
}

/** The first message on a connection. */
export function greetingOf(from: Omit<Greeting, 'kind' | 'protocol'>): Greeting {
  return { kind: 'greeting', protocol: protocolVersion, ...from };
}

export type RefusalCode =
  | 'OTHER_PROTOCOL'
  | 'OTHER_CLUSTER'
  | 'OTHER_REPLICA'
  | 'OTHER_MACHINE'
  | 'UNKNOWN_ID'
  | 'CLAIMED_ID'
  | 'OLD_BOOT'
  /** The peer's folder was put back from a copy. */
  | 'OLD_COPY'
  /** One side speaks TLS, and the other one does not. */
  | 'TLS_MISMATCH'
  | 'BAD_CERTIFICATE'
  | 'OTHER_USER'
  | 'BAD_SECRET'
  | 'TOO_MANY_CLIENTS';

/** Why a replica refuses a connection. */
export interface Refusal {
  readonly code: RefusalCode;
  readonly text: string;
}

interface Refused extends Refusal {
  readonly kind: 'refused';
  /** Makes it a challenge, which the caller answers with a `Proof`. */
  readonly nonce?: string;
}

export interface Proof {
  readonly kind: 'proof';
  readonly nonce: string;
  readonly proof: string;
}

/** Shows that a connection is alive (link.ts). Only releases of level 3 know it. */
interface Ping {
  readonly kind: 'ping';
}

export type Handshake = Greeting | Accepted | Refused | Reached | Ping | Proof;

/** Kinds of frames. Messages have other kinds (core/codec.ts). */
const tag = { greeting: 200, accepted: 201, refused: 202, reached: 203, ping: 204, proof: 205 } as const;
const headerBytes = 8;

/** The limit of a greeting and of its answer. Nobody is known yet, so it is small. */
export const handshakeBytesMax = 4_096;

/** The limit of all later frames on the connection that this greeting began. */
export function frameLimitOf({ role }: Greeting): number {
  return role === 'replica' ? limits.peerMessageBytes : limits.messageBytes;
}

export const ping = encodeHandshake({ kind: 'ping' });

export function isPing(frame: Uint8Array): boolean {
  return frame[headerBytes] === tag.ping;
}

export function encodeRefusal(refusal: Refusal): Uint8Array {
  return encodeHandshake({ kind: 'refused', ...refusal });
}

export function encodeHandshake(h: Handshake): Uint8Array {
  const w = new ByteWriter(128);
  w.u32(0);
  w.u32(0);
  w.u8(tag[h.kind]);
  w.u32(magic);
  switch (h.kind) {
    case 'greeting':
      w.u32(h.protocol);
      w.text(h.cluster);
      w.flag(h.role === 'replica');
      w.u53(h.id);
      w.text(h.instance);
      w.u53(h.boot);
      w.u53(h.target);
      writeReport(w, h.report);
      break;
    case 'accepted':
      w.u53(h.id);
      w.text(h.instance);
      w.u53(h.boot);
      writeReport(w, h.report);
      break;
    case 'reached':
      w.u53(h.index);
      break;
    case 'refused':
      w.text(h.code);
      w.text(h.text);
      if (h.nonce !== undefined) w.text(h.nonce);
      break;
    case 'proof':
      w.text(h.nonce);
      w.text(h.proof);
      break;
    case 'ping':
      break;
  }
  w.patchU32(0, w.length - 4);
  w.patchU32(4, w.sum(headerBytes));
  return w.finish();
}

/**
 * Decodes a frame; null if it is not a handshake. Of a greeting in another version, only the version is
 * known.
 */
export function decodeHandshake(frame: Uint8Array): Handshake | null {
  try {
    const r = new ByteReader(frame);
    if (r.u32() !== frame.length - 4 || r.i32() !== crc32c(frame, headerBytes)) return null;
    const kind = r.u8();
    if (r.u32() !== magic) return null;
    switch (kind) {
      case tag.greeting:
        return readGreeting(r);
      case tag.accepted:
        return { kind: 'accepted', id: r.u53(), instance: r.text(), boot: r.u53(), report: readReport(r) };
      case tag.reached:
        return { kind: 'reached', index: r.u53() };
      case tag.refused:
        return {
          kind: 'refused',
          code: r.text() as RefusalCode,
          text: r.text(),
          ...(r.left > 0 && { nonce: r.text() }),
        };
      case tag.proof:
        return { kind: 'proof', nonce: r.text(), proof: r.text() };
      default:
        return null;
    }
  } catch (error) {
    if (error instanceof RangeError || error instanceof TypeError) return null;
    throw error;
  }
}

/**
 * The index in a frame of kind `reached`; `null` for any other frame. It looks at one byte of most frames.
 */
export function reachedIn(frame: Uint8Array): number | null {
  if (frame[headerBytes] !== tag.reached) return null;
  const said = decodeHandshake(frame);
  return said?.kind === 'reached' ? said.index : null;
}

const unread = {
  cluster: '',
  role: 'client',
  id: 0,
  instance: '',
  boot: 0,
  target: 0,
  report: null,
} as const;

function readGreeting(r: ByteReader): Greeting {
  const protocol = r.u32();
  if (protocol !== protocolVersion) {
    return { kind: 'greeting', protocol, ...unread };
  }
  return {
    kind: 'greeting',
    protocol,
    cluster: r.text(),
    role: r.flag() ? 'replica' : 'client',
    id: r.u53(),
    instance: r.text(),
    boot: r.u53(),
    target: r.u53(),
    report: readReport(r),
  };
}

/** The report stands at the end, where older versions do not look. */
function writeReport(w: ByteWriter, report: FolderReport | null): void {
  if (report === null) return;
  w.u32(report.founders);
  w.u32(report.starts.length);
  for (const { boot, mark } of report.starts) {
    w.u53(boot);
    w.u32(mark);
  }
  w.u53(report.lastIndex);
  w.flag(report.repairing);
  w.u32(report.level);
  w.u32(report.machines.length);
  for (const { name, version, fingerprint } of report.machines) {
    w.text(name);
    w.u53(version);
    w.text(fingerprint);
  }
}

function readReport(r: ByteReader): FolderReport | null {
  if (r.left === 0) return null;
  const founders = r.u32();
  // The count comes from a stranger, so no memory is reserved for it.
  const starts: Start[] = [];
  for (let left = r.u32(); left > 0; left -= 1) starts.push({ boot: r.u53(), mark: r.u32() });
  const [lastIndex, repairing] = [r.u53(), r.flag()];
  const level = r.left === 0 ? levels.memberChanges : r.u32();
  const machines: MachineId[] = [];
  for (let left = r.left === 0 ? 0 : r.u32(); left > 0; left -= 1)
    machines.push({ name: r.text(), version: r.u53(), fingerprint: r.text() });
  return { founders, starts, lastIndex, repairing, level, machines };
}
