/**
 * Starts a replica that joins a running group. It waits until a change of the members names its address, and
 * so learns its id. `joined.json` in its folder keeps that, so a later start needs no other replica.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAddress, showAddress } from './address.ts';
import type { Address } from './address.ts';
import { GroupClient } from './client-promise.ts';
import { requireUsable, writeDurably } from './data-folder.ts';
import type { GroupMember, GroupMembers } from './group-members.ts';
import { HostError, systemCode } from './host-error.ts';
import { listenOn } from './listener.ts';
import { parseMemberList, showMemberList } from './member-list.ts';
import type { MemberList } from './member-list.ts';
import { OperationError } from './operation-error.ts';
import { clusterOf, startAs } from './start.ts';
import type { RunningReplica } from './running-replica.ts';
import type { StartOptions } from './start.ts';

/** How to start a replica that joins a group. */
export interface JoinOptions extends StartOptions {
  /** Addresses of one or more members of the group; none if this replica has joined before. */
  readonly join: readonly string[];
  /** Where this replica listens. A change of the members must name this address. */
  readonly address: string;
  /** Ends the wait. */
  readonly signal?: AbortSignal;
}

/** The id of a replica that joined, and the members that it knows. */
interface Joined {
  readonly id: number;
  readonly hosts: string;
}

const fileName = 'joined.json';
const askAgainMs = 200;

/**
 * Starts a replica that joins a group, or did so earlier. The promise waits until the replica is a member.
 * @throws HostError if an address or the folder cannot be used; `NOT_JOINED` after `signal`
 */
export async function joinGroup({
  join: members,
  address,
  signal,
  ...options
}: JoinOptions): Promise<RunningReplica> {
  const own = parseAddress(address);
  const before = readJoined(options.folder);
  const joined = before ?? (await waitForId(members, own, options, signal));
  const list = parseMemberList(joined.hosts);
  // The address may have changed since.
  const known: MemberList = { next: list.next, addresses: new Map(list.addresses).set(joined.id, own) };
  const origin = { id: joined.id, cluster: clusterOf(options), known, founders: 0 };
  const host = await startAs(options, origin, { peers: [] });
  if (before === null) writeJoined(options.folder, { ...joined, hosts: showMemberList(known) });
  return host;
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
  // Report a bad folder or address now, before the group changes.
  requireUsable(options.folder);
  (await listenOn(listen)).close();
  const { onNotice = () => {} } = options;
  const client = new GroupClient({ peers: members, cluster: clusterOf(options), onNotice });
  const address = showAddress(listen);
  try {
    for (let text = ''; signal?.aborted !== true;) {
      const found = await client.members().catch((error: unknown) => error as OperationError);
      if (!(found instanceof OperationError)) {
        const own = found.members.find((one) => one.address === address && mayBecome(one));
        if (own !== undefined && found.areFinal) return { id: own.id, hosts: found.hosts };
      }
      const line = advice(found, address, members.join(','));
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

/**
 * Whether a new replica may take a member's place. New voters begin as learners. One that votes, or has
 * started before, is another replica that had this address.
 */
function mayBecome({ role, hasStarted }: GroupMember): boolean {
  return role === 'learner' && !hasStarted;
}

function advice(found: GroupMembers | OperationError, address: string, peers: string): string {
  if (found instanceof OperationError) return `waits for the group: ${found.message}`;
  const lost = found.members.find((one) => one.address === address && !mayBecome(one));
  const remove = lost === undefined ? '' : `--remove ${lost.id} `;
  return `waits until the group has a new member at ${address}: npx stormglass members --peers ${peers} ${remove}--add ${address}`;
}
