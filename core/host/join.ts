/**
 * Starts a replica that joins a running group. It waits until a change of the members names its address, and
 * so learns its id. `joined.json` in its folder keeps that, so a later start needs no other replica.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAddress, showAddress } from './network/address.ts';
import type { Address } from './network/address.ts';
import { GroupClient } from './client/client-promise.ts';
import { requireUsable, writeDurably } from './folder/data-folder.ts';
import { requireCluster } from './folder/folder-fit.ts';
import { HostError, systemCode } from './host-error.ts';
import { joinAdvice, placeAt } from './join-advice.ts';
import { listeningAddress, listenOn } from './network/listen.ts';
import { logTo } from './log-to.ts';
import { parseMemberList, showMemberList } from './member-list.ts';
import type { MemberList } from './member-list.ts';
import { isAboutSecret, OperationError } from './client/operation-error.ts';
import { Network } from './network/network.ts';
import type { TlsFiles } from './network/network.ts';
import { isOpenGroup } from './operator/open-group.ts';
import { clusterOf, startAs } from './start.ts';
import type { RunningReplica } from './running-replica.ts';
import type { StartOptions } from './start.ts';
import { certifiedId } from './tls/credentials.ts';

/** How to start a replica that joins a group. */
export interface JoinOptions extends StartOptions {
  /** Addresses of one or more members of the group; none if this replica has joined before. */
  readonly join: readonly string[];
  /** Where the others reach this replica. A change of the members must name this address. */
  readonly address: string;
  /** Ends the wait. */
  readonly signal?: AbortSignal;
}

/** The id of a replica that joined, and the members that it knows. */
interface Joined {
  readonly id: number;
  readonly hosts: string;
  /** Until the first start has written `identity.json`, only this says whose id it is. */
  readonly cluster?: string;
  /** The group admitted all local users then. */
  readonly isOpen?: boolean;
}

const fileName = 'joined.json';
const askAgainMs = 200;

/**
 * Starts a replica that joins a group, or did so earlier. The promise waits until the replica is a member.
 * @throws HostError if an address, a TLS file or the folder cannot be used; `NOT_JOINED` after `signal`
 */
export async function joinGroup({
  join: members,
  address,
  signal,
  ...options
}: JoinOptions): Promise<RunningReplica> {
  const own = parseAddress(address);
  const before = readJoined(options.folder);
  const cluster = clusterOf(options);
  requireCluster(options.folder, before?.cluster ?? cluster, cluster);
  const joined = before ?? (await waitForId(members, own, options, signal));
  const list = parseMemberList(joined.hosts);
  // The address may have changed since.
  const known: MemberList = { next: list.next, addresses: new Map(list.addresses).set(joined.id, own) };
  const origin = { id: joined.id, cluster, known, founders: 0 };
  // Store the id before the start. If that fails halfway, the group may not offer the id again.
  if (before === null)
    requireUsable(options.folder, () =>
      writeJoined(options.folder, { ...joined, cluster, hosts: showMemberList(known) }),
    );
  return startAs(options, origin, { peers: [], isOpen: joined.isOpen });
}

export function writeJoined(folder: string, joined: Joined): void {
  writeDurably(folder, fileName, joined);
}

function readJoined(folder: string): Joined | null {
  try {
    return JSON.parse(readFileSync(join(folder, fileName), 'utf8')) as Joined;
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw new HostError(
      'FOLDER_DAMAGED',
      `${join(folder, fileName)} cannot be read.`,
      'Remove this replica from the group, and let a new one join in an empty folder.',
    );
  }
}

/** Asks the group until it has a member at this address. */
async function waitForId(
  members: readonly string[],
  listen: Address,
  options: StartOptions,
  signal: AbortSignal | undefined,
): Promise<Joined> {
  if (members.length === 0) {
    throw new HostError(
      'BAD_PEERS',
      `${options.folder} is new.`,
      'Give the address of a member of the group to join.',
    );
  }
  const { tls, insecure, bind } = options;
  const cluster = clusterOf(options);
  const onNotice = (line: string): void => logTo(options)('info', line);
  const access = { peers: members, cluster, ...(tls && { tls }), ...(insecure === true && { insecure }) };
  // Report a bad folder, address or certificate now, before the group changes.
  requireUsable(options.folder);
  const bound = listeningAddress(listen, bind);
  const network = new Network(access);
  network.requireAllowed([listen, bound]);
  let certified = tls === undefined ? null : certifiedId(tls, cluster);
  (await listenOn(bound)).close();
  const client = new GroupClient({ ...access, onNotice: (line) => logTo(options)('warn', line) });
  const address = showAddress(listen);
  try {
    for (let text = ''; signal?.aborted !== true;) {
      const found = await client.members().catch((error: unknown) => error as OperationError);
      if (found instanceof OperationError && isAboutSecret(found.code))
        throw new HostError(
          found.code,
          found.message.slice(found.code.length + 2),
          'Then start this replica again.',
        );
      if (tls !== undefined) certified = renewedId(tls, cluster) ?? certified;
      if (!(found instanceof OperationError) && found.areFinal) {
        const own = placeAt(address, found);
        if (own !== undefined && own.id === (certified ?? own.id)) {
          const isOpen = network.admits === 'localUsers' && (await isOpenGroup(access));
          return { id: own.id, hosts: found.hosts, isOpen };
        }
      }
      const line =
        found instanceof OperationError
          ? `waits for the group: ${found.message}`
          : joinAdvice(found, { ...access, address, certified });
      if (line !== text) onNotice(line);
      text = line;
      await new Promise((resolve) => setTimeout(resolve, askAgainMs));
    }
  } finally {
    client.close();
  }
  throw new HostError(
    'NOT_JOINED',
    `the group has no member at ${address} yet.`,
    'Add it, and start this replica again.',
  );
}

/** @returns `null` while the files are being replaced */
function renewedId(tls: TlsFiles, cluster: string): number | null {
  try {
    return certifiedId(tls, cluster);
  } catch (error) {
    if (error instanceof HostError) return null;
    throw error;
  }
}
