import { reasonOf } from '../../disk-errors.ts';
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, families, ofConnection } from '../command.ts';
import { RedisError, wrongArguments } from '../errors.ts';
import { infoOf } from '../info.ts';
import type { Reply } from '../reply.ts';
import { OK, Pairs } from '../reply.ts';
import { VERSION } from '../version.ts';

export const server: Commands = {
  ...families('config'),
  time: command(1, ({ server }) => [
    String(Math.floor(server.nowMs / 1000)),
    String((server.nowMs % 1000) * 1000),
  ]),
  info: command(-1, notify),
  'config|get': ofConnection(
    -3,
    ({ server }, [, , ...patterns]) => new Pairs(server.settings.matching(patterns)),
  ),
  'config|set': ofConnection(-4, ({ server }, [, , ...pairs]) => {
    if (pairs.length % 2 !== 0) throw wrongArguments('config|set');
    server.settings.set(pairs);
    return OK;
  }),
  'config|rewrite': ofConnection(2, ({ server }) => {
    try {
      server.settings.store();
    } catch (error) {
      throw new RedisError(`ERR Rewriting config file: ${reasonOf(error)}`);
    }
    return OK;
  }),
  'config|resetstat': ofConnection(2, ({ server }) => {
    server.errorCounts.clear();
    return OK;
  }),
};

function notify({ server }: Client, words: Words): Reply {
  const { settings, nowMs, startedAtMs, clients, databases, snapshots, journal, replication } = server;
  const seconds = Math.floor((nowMs - startedAtMs) / 1000);
  for (const db of databases) db.sweep(server.sweptAtMs);
  const blocked = [...clients].filter(({ waiting }) => waiting !== null).length;
  const sections: { readonly [name: string]: readonly string[] } = {
    Server: [
      ...[`redis_version:${VERSION}`, 'redis_mode:standalone', 'os:Linux', 'arch_bits:64', 'process_id:1'],
      ...(replication.isInUse ? [`run_id:${server.runId}`] : []),
      ...[`tcp_port:${settings.get('port')}`, `uptime_in_seconds:${seconds}`, 'hz:10'],
    ],
    Clients: [`connected_clients:${clients.size}`, 'maxclients:10000', `blocked_clients:${blocked}`],
    Memory: [
      ...['used_memory:1000000', 'used_memory_human:976.56K', 'total_system_memory:1000000000'],
      `number_of_cached_scripts:${server.scripts.size}`,
      ...['maxmemory:0', 'maxmemory_human:0B', 'maxmemory_policy:noeviction'],
    ],
    Persistence: [
      ...['loading:0', 'async_loading:0', `rdb_changes_since_last_save:${snapshots?.changes ?? 0}`],
      `rdb_bgsave_in_progress:${snapshots?.isSaving === true ? 1 : 0}`,
      `rdb_last_save_time:${Math.floor((snapshots?.savedAtMs ?? startedAtMs) / 1000)}`,
      `rdb_last_bgsave_status:${snapshots?.hasFailed === true ? 'err' : 'ok'}`,
      ...[`aof_enabled:${settings.get('appendonly') === 'yes' ? 1 : 0}`, 'aof_rewrite_in_progress:0'],
      ...['aof_last_bgrewrite_status:ok', `aof_last_write_status:${journal?.problem == null ? 'ok' : 'err'}`],
    ],
    Replication: replication.isInUse ? replication.lines : ['role:master', 'connected_slaves:0'],
    Errorstats: [...server.errorCounts].map(([code, count]) => `errorstat_${code}:count=${count}`),
    Cluster: ['cluster_enabled:0'],
    Keyspace: databases
      .filter(({ size }) => size > 0)
      .map(({ index, size, expiring }) => `db${index}:keys=${size},expires=${expiring},avg_ttl=0`),
  };
  return infoOf(sections, words.slice(1));
}
