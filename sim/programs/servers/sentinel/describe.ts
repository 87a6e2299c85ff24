/** An instance as `SENTINEL MASTER` and its like answer it. */
import { Pairs } from '../redis/reply.ts';
import type { DataServer, Instance } from './instance.ts';
import { Master, Peer, Replica } from './instance.ts';

type Fields = readonly (readonly [name: string, value: string | number])[];

export function describe(instance: Instance): Pairs {
  const { name, address, runId, link, isDown, downSinceMs, downAfterMs } = instance;
  const nowMs = Date.now();
  const fields: Fields = [
    ['name', name],
    ['ip', address.host],
    ['port', address.port],
    ['runid', runId],
    ['flags', flagsOf(instance).join(',')],
    ['link-pending-commands', link.pending],
    ['link-refcount', 1],
    ...(instance instanceof Master && instance.isFailingOver
      ? [['failover-state', instance.state] as const]
      : []),
    ['last-ping-sent', link.unansweredSinceMs === 0 ? 0 : nowMs - link.unansweredSinceMs],
    ['last-ok-ping-reply', nowMs - link.availableAtMs],
    ['last-ping-reply', nowMs - link.answeredAtMs],
    ...(isDown ? [['s-down-time', nowMs - downSinceMs] as const] : []),
    ...(instance instanceof Master && instance.isAgreedDown
      ? [['o-down-time', nowMs - instance.agreedDownSinceMs] as const]
      : []),
    ['down-after-milliseconds', downAfterMs],
    ...(instance instanceof Peer ? ofPeer(instance, nowMs) : ofServer(instance as DataServer, nowMs)),
  ];
  return new Pairs(fields.flatMap(([field, value]) => [field, String(value)]));
}

function flagsOf(instance: Instance): readonly string[] {
  const flags = [
    instance.isDown && 's_down',
    instance instanceof Master && instance.isAgreedDown && 'o_down',
    instance.kind,
    instance.link.isDisconnected && 'disconnected',
    instance instanceof Peer && instance.saysMasterIsDown && 'master_down',
    instance instanceof Master && instance.isFailingOver && 'failover_in_progress',
    instance instanceof Replica && instance.isPromoted && 'promoted',
    instance instanceof Replica && instance.change !== null && `reconf_${instance.change}`,
    instance instanceof Master && instance.isForced && 'force_failover',
  ];
  return flags.filter((flag) => flag !== false);
}

function ofServer(server: DataServer, nowMs: number): Fields {
  return [
    ['info-refresh', server.infoAtMs === 0 ? 0 : nowMs - server.infoAtMs],
    ['role-reported', server.role],
    ['role-reported-time', nowMs - server.roleSinceMs],
    ...(server instanceof Master ? ofMaster(server) : ofReplica(server as Replica)),
  ];
}

function ofMaster(master: Master): Fields {
  return [
    ['config-epoch', master.configEpoch],
    ['num-slaves', master.replicas.size],
    ['num-other-sentinels', master.peers.size],
    ['quorum', master.quorum],
    ['failover-timeout', master.failoverTimeoutMs],
    ['parallel-syncs', master.parallelSyncs],
  ];
}

function ofReplica(replica: Replica): Fields {
  return [
    ['master-link-down-time', replica.linkDownMs],
    ['master-link-status', replica.isLinkUp ? 'ok' : 'err'],
    ['master-host', replica.masterHost ?? '?'],
    ['master-port', replica.masterPort],
    ['slave-priority', replica.priority],
    ['slave-repl-offset', replica.offset],
    ['replica-announced', 1],
  ];
}

function ofPeer(peer: Peer, nowMs: number): Fields {
  return [
    ['last-hello-message', nowMs - peer.greetedAtMs],
    ['voted-leader', peer.leader ?? '?'],
    ['voted-leader-epoch', peer.leaderEpoch],
  ];
}
