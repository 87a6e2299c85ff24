/** The commands of a Sentinel. */
import type { Client } from '../redis/client.ts';
import type { Commands, Words } from '../redis/command.ts';
import { command, families, ofConnection } from '../redis/command.ts';
import { clients } from '../redis/commands/clients.ts';
import { connection } from '../redis/commands/connection.ts';
import { publishing } from '../redis/commands/publishing.ts';
import { RedisError } from '../redis/errors.ts';
import { matcher } from '../redis/glob.ts';
import { infoOf } from '../redis/info.ts';
import { integer } from '../redis/numbers.ts';
import type { Reply } from '../redis/reply.ts';
import { noList, OK, Status } from '../redis/reply.ts';
import { refuse, refusedSetting } from '../redis/unsupported.ts';
import { VERSION } from '../redis/version.ts';
import { vote } from './agreement.ts';
import { describe } from './describe.ts';
import { choose, start } from './failover.ts';
import { CHANNEL, hear } from './hello.ts';
import { isSame, Master } from './instance.ts';
import type { Sentinel } from './sentinel.ts';
import { change } from './store.ts';

const noSuchMaster = new RedisError('ERR No such master with that name');

/** @param of the Sentinel, once it exists */
export function commandsOf(of: () => Sentinel): Commands {
  const master = (name: string): Master => {
    const found = of().masters.get(name);
    if (found === undefined) throw noSuchMaster;
    return found;
  };
  return {
    ...some(connection, 'ping', 'quit', 'auth', 'hello', 'reset'),
    ...some(publishing, 'subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe'),
    ...clients,
    ...families('sentinel'),
    ...refuse('Leave it out in simulated runs.', [
      ...['acl', 'command', 'shutdown', 'sentinel|config', 'sentinel|debug', 'sentinel|info-cache'],
      ...['sentinel|simulate-failure', 'client|pause', 'client|unpause', 'client|tracking', 'client|caching'],
    ]),
    publish: command(3, (_, [, channel, message]) => {
      if (channel !== CHANNEL)
        throw new RedisError('ERR Only HELLO messages are accepted by Sentinel instances.');
      hear(of(), message);
      return 1;
    }),
    role: ofConnection(1, () => ['sentinel', [...of().masters.keys()]]),
    info: command(-1, (client, words) => info(of(), client, words)),
    'sentinel|myid': command(2, () => of().id),
    'sentinel|masters': command(2, () => [...of().masters.values()].map(describe)),
    'sentinel|master': command(3, (_, [, , name]) => describe(master(name))),
    'sentinel|replicas': command(3, (_, [, , name]) => [...master(name).replicas.values()].map(describe)),
    'sentinel|slaves': command(3, (_, [, , name]) => [...master(name).replicas.values()].map(describe)),
    'sentinel|sentinels': command(3, (_, [, , name]) => [...master(name).peers.values()].map(describe)),
    'sentinel|get-master-addr-by-name': command(3, (_, [, , name]) => {
      const found = of().masters.get(name);
      return found === undefined ? noList : [found.current.host, String(found.current.port)];
    }),
    'sentinel|is-master-down-by-addr': command(6, (_, words) => answerIsDown(of(), words)),
    'sentinel|failover': command(3, (_, [, , name]) => {
      const found = master(name);
      if (found.isFailingOver) throw new RedisError('INPROG Failover already in progress');
      if (choose(found) === null) throw new RedisError('NOGOODSLAVE No suitable replica to promote');
      start(of(), found);
      found.isForced = true;
      return OK;
    }),
    'sentinel|ckquorum': command(3, (_, [, , name]) => checkQuorum(master(name))),
    'sentinel|reset': command(3, (_, [, , pattern]) => {
      const found = [...of().masters.values()].filter(({ name }) => matcher(pattern)(name));
      for (const one of found) {
        of().reset(one, false);
        of().announce('+reset-master', one);
      }
      return found.length;
    }),
    'sentinel|monitor': command(6, (_, words) => monitor(of(), words)),
    'sentinel|remove': command(3, (_, [, , name]) => {
      const found = master(name);
      of().announce('-monitor', found);
      of().reset(found, false);
      of().masters.delete(name);
      return saved(of());
    }),
    'sentinel|set': command(-3, (_, words) => set(of(), master(words[2]), words)),
    'sentinel|flushconfig': command(2, () => saved(of())),
    'sentinel|pending-scripts': command(2, () => []),
  };
}

function saved(sentinel: Sentinel): Reply {
  if (!sentinel.save()) throw new RedisError('ERR Failed to save config file. Check server logs.');
  return OK;
}

/** Commands that a Sentinel shares with other servers. */
function some(commands: Commands, ...names: readonly string[]): Commands {
  return Object.fromEntries(Object.entries(commands).filter(([name]) => names.includes(name)));
}

function answerIsDown(sentinel: Sentinel, [, , host, port, epoch, ...[candidate]]: Words): Reply {
  const address = { host, port: integer(port) };
  const since = integer(epoch!);
  const master = [...sentinel.masters.values()].find((one) => isSame(one.address, address));
  const says = master !== undefined && master.isDown && sentinel.tiltedAtMs === null ? 1 : 0;
  if (master === undefined || candidate === '*') return [says, '*', 0];
  const { leader, epoch: voted } = vote(sentinel, master, since, candidate!);
  return [says, leader ?? '*', voted];
}

function checkQuorum({ peers, quorum }: Master): Reply {
  const usable = 1 + [...peers.values()].filter((peer) => !peer.isDown).length;
  const problems = [
    ...(usable < quorum
      ? ['Not enough available Sentinels to reach the specified quorum for this master']
      : []),
    ...(usable < Math.floor((peers.size + 1) / 2) + 1
      ? ['Not enough available Sentinels to reach the majority and authorize a failover']
      : []),
  ];
  if (problems.length > 0)
    throw new RedisError(`NOQUORUM ${usable} usable Sentinels. ${problems.join('. ')}`);
  return new Status(`OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`);
}

function monitor(sentinel: Sentinel, [, , name, host, port, ...[quorum]]: Words): Reply {
  const least = integer(quorum!, new RedisError('ERR Invalid quorum'));
  const address = { host, port: integer(port!, new RedisError('ERR Invalid port')) };
  if (least <= 0) throw new RedisError('ERR Quorum must be 1 or greater.');
  if (!/^\d+(\.\d+){3}$/.test(host)) throw new RedisError('ERR Invalid IP address or hostname specified');
  if (sentinel.masters.has(name)) throw new RedisError('ERR Duplicate master name.');
  const master = new Master(name, address, least);
  sentinel.masters.set(name, master);
  sentinel.announce('+monitor', master, ` quorum ${least}`);
  return saved(sentinel);
}

const changeable = /^(down-after-milliseconds|failover-timeout|parallel-syncs|auth-pass|quorum)$/i;

function set(sentinel: Sentinel, master: Master, words: Words): Reply {
  for (let i = 3; i < words.length; i += 2) {
    const [name, value] = [words[i]!, words[i + 1]];
    const unknown = `ERR Unknown option or number of arguments for SENTINEL SET '${name}'`;
    if (value === undefined) throw new RedisError(unknown);
    if (!changeable.test(name)) throw refusedSetting(unknown);
    if (!/^auth-pass$/i.test(name) && !/^[1-9]\d*$/.test(value))
      throw new RedisError(`ERR Invalid argument '${value}' for SENTINEL SET '${name}'`);
    change(sentinel, master, name.toLowerCase(), [value]);
    sentinel.announce('+set', master, ` ${name} ${/^auth-pass$/i.test(name) ? '******' : value}`);
  }
  return saved(sentinel);
}

function info(sentinel: Sentinel, { server }: Client, words: Words): Reply {
  const { settings, clients: connected, startedAtMs, nowMs } = server;
  const { masters, tiltedAtMs } = sentinel;
  const sections: { readonly [name: string]: readonly string[] } = {
    Server: [
      ...[`redis_version:${VERSION}`, 'redis_mode:sentinel', 'os:Linux', 'arch_bits:64', 'process_id:1'],
      ...[`run_id:${server.runId}`, `tcp_port:${settings.get('port')}`],
      `uptime_in_seconds:${Math.floor((nowMs - startedAtMs) / 1000)}`,
    ],
    Clients: [`connected_clients:${connected.size}`],
    Sentinel: [
      ...[`sentinel_masters:${masters.size}`, `sentinel_tilt:${tiltedAtMs === null ? 0 : 1}`],
      `sentinel_tilt_since_seconds:${tiltedAtMs === null ? -1 : Math.floor((nowMs - tiltedAtMs) / 1000)}`,
      ...[
        'sentinel_running_scripts:0',
        'sentinel_scripts_queue_length:0',
        'sentinel_simulate_failure_flags:0',
      ],
      ...[...masters.values()].map(({ name, address, replicas, peers, isAgreedDown, isDown: down }, i) => {
        const status = isAgreedDown ? 'odown' : down ? 'sdown' : 'ok';
        const at = `${address.host}:${address.port}`;
        return `master${i}:name=${name},status=${status},address=${at},slaves=${replicas.size},sentinels=${peers.size + 1}`;
      }),
    ],
  };
  return infoOf(sections, words.slice(1));
}
