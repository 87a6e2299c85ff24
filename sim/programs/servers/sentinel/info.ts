/** Reads what servers say of themselves, and reacts to it. */
import type { DataServer, Master, Role } from './instance.ts';
import { isSame, Replica } from './instance.ts';
import { follow } from './orders.ts';
import { PERIODS } from './periods.ts';
import type { Sentinel } from './sentinel.ts';

/** The lines of INFO by their names. */
function linesOf(text: string): ReadonlyMap<string, string> {
  return new Map(
    text.split('\r\n').flatMap((line): [string, string][] => {
      const end = line.indexOf(':');
      return end < 0 ? [] : [[line.slice(0, end), line.slice(end + 1)]];
    }),
  );
}

export function readInfo(sentinel: Sentinel, server: DataServer, text: string): void {
  const lines = linesOf(text);
  const nowMs = Date.now();
  server.info = text;
  server.infoAtMs = nowMs;
  const runId = lines.get('run_id') ?? '';
  if (server.runId !== '' && runId !== '' && runId !== server.runId) sentinel.announce('+reboot', server);
  if (runId !== '') server.runId = runId;
  if (!(server instanceof Replica)) discover(sentinel, server as Master, lines);
  const role: Role = lines.get('role') === 'slave' ? 'slave' : 'master';
  if (server instanceof Replica) readReplica(server, role, lines);
  if (role !== server.role) {
    server.roleSinceMs = nowMs;
    server.role = role;
    if (server instanceof Replica && role === 'slave') server.followsSinceMs = nowMs;
    const sign = server.kind === role ? '+' : '-';
    sentinel.announce(`${sign}role-change`, server, ` new reported role is ${role}`);
  }
  if (sentinel.tiltedAtMs !== null || !(server instanceof Replica)) return;
  if (role === 'master') leads(sentinel, server);
  else {
    correct(sentinel, server);
    advance(sentinel, server);
  }
}

function discover(sentinel: Sentinel, master: Master, lines: ReadonlyMap<string, string>): void {
  const known = master.replicas.size;
  for (const [name, value] of lines) {
    if (!/^slave\d+$/.test(name)) continue;
    const [, host, port] = /^ip=([^,]*),port=(\d+)/.exec(value)!;
    sentinel.discover(master, { host: host!, port: Number(port) });
  }
  if (master.replicas.size > known) sentinel.save();
}

function readReplica(replica: Replica, role: Role, lines: ReadonlyMap<string, string>): void {
  replica.linkDownMs = 1000 * Number(lines.get('master_link_down_since_seconds') ?? 0);
  if (role === 'master') return;
  const host = lines.get('master_host')!;
  const port = Number(lines.get('master_port'));
  if (host !== replica.masterHost || port !== replica.masterPort) replica.followsSinceMs = Date.now();
  replica.masterHost = host;
  replica.masterPort = port;
  replica.isLinkUp = lines.get('master_link_status') === 'up';
  replica.priority = Number(lines.get('slave_priority'));
  replica.offset = Number(lines.get('slave_repl_offset'));
}

/** A replica has become a master: by this Sentinel's order, or although it should not. */
function leads(sentinel: Sentinel, replica: Replica): void {
  const { master } = replica;
  if (replica.isPromoted && master.state === 'wait_promotion') {
    master.configEpoch = master.failoverEpoch;
    master.enter('reconf_slaves');
    sentinel.save();
    sentinel.announce('+promoted-slave', replica);
    sentinel.announce('+failover-state-reconf-slaves', master);
    // All must hear of it at once.
    for (const one of [master, ...master.replicas.values(), ...master.peers.values()]) one.publishedAtMs = 0;
    return;
  }
  // Other sentinels may have promoted the replica, and tell that soon.
  const waitMs = 4 * PERIODS.publish;
  if (replica.isPromoted || !isSane(master) || !wasUpFor(replica, waitMs)) return;
  if (Date.now() - replica.roleSinceMs <= waitMs) return;
  if (follow(replica, master.address)) sentinel.announce('+convert-to-slave', replica);
}

/** A replica of another master gets the right one. */
function correct(sentinel: Sentinel, replica: Replica): void {
  const { master, masterHost, masterPort } = replica;
  if (isSame({ host: masterHost!, port: masterPort }, master.address)) return;
  const waitMs = master.failoverTimeoutMs;
  if (!isSane(master) || !wasUpFor(replica, waitMs) || Date.now() - replica.followsSinceMs <= waitMs) return;
  if (follow(replica, master.address)) sentinel.announce('+fix-slave-config', replica);
}

/** A replica follows the promoted one as it was told, and then has a copy of its data. */
function advance(sentinel: Sentinel, replica: Replica): void {
  const { promoted } = replica.master;
  const own = { host: replica.masterHost!, port: replica.masterPort };
  if (replica.change === 'sent' && promoted !== null && isSame(own, promoted.address)) {
    replica.change = 'inprog';
    sentinel.announce('+slave-reconf-inprog', replica);
  }
  if (replica.change === 'inprog' && replica.isLinkUp) {
    replica.change = 'done';
    sentinel.announce('+slave-reconf-done', replica);
  }
}

function isSane(master: Master): boolean {
  return (
    master.role === 'master' &&
    !master.isDown &&
    !master.isAgreedDown &&
    Date.now() - master.infoAtMs < 2 * PERIODS.info
  );
}

function wasUpFor({ downSinceMs }: Replica, ms: number): boolean {
  return downSinceMs === 0 || Date.now() - downSinceMs > ms;
}
