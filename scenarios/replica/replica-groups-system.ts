/**
 * A system with several Raft groups on the same hosts. Each group has its own log, machine and sessions. A
 * crash of a host stops its replicas in all groups. A client addresses a group with each operation and has a
 * session in each.
 *
 * The scenario lists the groups or lets each seed draw them. Their placement decides which groups one crash
 * affects.
 */
import { replicaCodec } from '../../core/codec.ts';
import { limits } from '../../core/errors.ts';
import { GroupHost, type Group } from '../../core/groups/host.ts';
import type { Ports, Process, Random } from '../../core/ports.ts';
import { Replica } from '../../core/replica/replica.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { count, finite, integer, orRange } from '../../sim/faults/nemesis/number-rules.ts';
import { checkList, checkNumbers } from '../engine/author/check-numbers.ts';
import { CoordinationSelectors } from './coordination-selectors.ts';
import { withDamagedChunks } from './damaged-chunks.ts';
import { inspector } from './inspector.ts';
import { GroupSelectors } from './raft-selectors.ts';
import { replicaKnobs } from './knobs.ts';
import { ProtocolTap } from './protocol-tap.ts';
import { ReplicaTap } from './replica-tap.ts';
import { checkFields } from '../engine/author/check-options.ts';
import { drawRange } from '../engine/author/workload.ts';
import {
  configurationFor,
  configure,
  optionsAt,
  optionsOf,
  sizesOf,
  timingsOf,
} from './replica-configuration.ts';
import { checkDraws, checkLimits, checkRules, ReplicaClient } from './replica-system.ts';
import type { ReplicaConfiguration, ReplicaDraws } from './replica-configuration.ts';
import type { ReplicaParts, ReplicaSystem } from './replica-system.ts';
import type { ClientProcess, Range } from '../engine/author/scenario.ts';
import { replicaKind } from '../engine/author/system-kind.ts';
import { optional, required } from '../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../sim/faults/nemesis/option-schema.ts';

const groupDraws = {
  count: required<Range>(orRange(finite(count(1)))),
  /** Voters of each group, 1 to 51, and at most the number of servers. */
  voters: required<Range>(orRange({ ...count(1, 3), accepts: (voters) => voters > 0 })),
  /** Idle groups sleep (default: no). Needed for more than a few dozen. */
  sleeps: optional<boolean>(),
  /**
   * Hosts with groups that sleep, or with more than 60, share a journal. They make a checkpoint after this
   * many bytes (default 4 MiB).
   */
  journalBytes: optional<number>(integer(1, 1 << 30, 4_096)),
  /** Members emit `heard` while they get messages, for `idleGroupsRest`. @internal */
  showsTraffic: optional<boolean>(),
};

/** Draws groups for each seed: numbered 1, 2 …, each with its own hosts. */
export interface GroupDraws extends OptionsOf<typeof groupDraws> {}

/** Contains one client for each group. */
class GroupsClient extends GroupHost<ReplicaClient> implements ClientProcess {
  invoke(id: number, operation: unknown, group: number): void {
    const client = this.member(group);
    if (client === null) throw new Error(`operation ${id} is for group ${group}, which this run has not got`);
    client.invoke(id, operation);
  }
}

function drawVoters(count: number, servers: number, random: Random): readonly number[] {
  const left = [...Array(servers).keys()];
  const voters: number[] = [];
  while (voters.length < count && left.length > 0) {
    voters.push(...left.splice(random.below(left.length), 1));
  }
  return voters.sort((a, b) => a - b);
}

/** One observation stands for the messages of so long. */
const HEARD_EVERY_US = 250_000;

function withTrafficShown(ports: Ports, process: Process): Process {
  const nextUs: number[] = [];
  const receive = process.receive.bind(process);
  process.receive = (from, message) => {
    const nowUs = ports.clock.monotonicUs();
    if (nowUs >= (nextUs[from] ?? 0)) {
      nextUs[from] = nowUs + HEARD_EVERY_US;
      ports.emit({ kind: 'heard', from });
    }
    receive(from, message);
  };
  return process;
}

function checkGroups(groups: readonly Group[] | GroupDraws): readonly Group[] | GroupDraws {
  const what = 'replicaGroups()';
  if (Array.isArray(groups)) {
    return groups.map((group: Group, i) => ({
      ...checkNumbers(what, group, { id: integer(0, 0xffff_ffff, 1) }, `groups[${i}].`),
      voters: checkList(what, `groups[${i}].voters`, group.voters, integer(0, 63, 0)),
    }));
  }
  return checkFields(what, groups as GroupDraws, groupDraws);
}

/**
 * Several groups of the built-in replica, with a client that addresses them.
 * @param groups each with its number and voters, or how many to draw
 * @param draws fixes or narrows the configuration that each seed draws; it is the same for all groups of a
 *   run
 * @param parts replaced parts, to plant a bug; `ports.group` is the group
 * @throws ScenarioError for an unknown option or a wrong number
 */
export function replicaGroups(
  groups: readonly Group[] | GroupDraws,
  draws: ReplicaDraws = {},
  parts: ReplicaParts = {},
): ReplicaSystem {
  groups = checkGroups(groups);
  checkDraws('the second argument of replicaGroups()', draws);
  checkRules('replicaGroups()', parts);
  [draws, parts] = checkLimits('replicaGroups()', draws, parts);
  const sleeps = 'count' in groups && groups.sleeps === true;
  const journalBytes = 'count' in groups ? groups.journalBytes : undefined;
  const showsTraffic = 'count' in groups && groups.showsTraffic === true;
  const make = parts.make ?? ((ports: Ports, options: ReplicaOptions) => new Replica(ports, options));
  const { host = (...made) => new GroupHost(...made) } = parts;
  const members = (ports: Ports, configuration: ReplicaConfiguration, all: readonly Group[]): Process =>
    host(
      parts.hostPorts?.(ports) ?? ports,
      all.filter(({ voters }) => voters.includes(ports.node)),
      (own, _group, hosts) => {
        const options = optionsAt(own, configurationFor(configuration, parts), parts.options);
        const process = make(withDamagedChunks(own, configuration.sizes?.damagedChunks), {
          ...options,
          hosts,
        });
        return showsTraffic ? withTrafficShown(own, process) : process;
      },
      { sleeps, journalBytes, sizes: sizesOf(configuration) },
    );
  return {
    name: 'replica-groups',
    kind: replicaKind,
    configure: (random) => configure(draws, random),
    timings: (configuration) => ({
      ...timingsOf(configurationFor(configuration, parts), parts.options),
      hasOwnClients: parts.client !== undefined,
    }),
    knobs: replicaKnobs(draws, parts.options),
    groups(random, servers) {
      if (!('count' in groups)) return groups;
      const count = drawRange(groups.count, random);
      return Array.from({ length: count }, (_, i) => {
        const voters = Math.min(limits.clusterSize, drawRange(groups.voters, random));
        return { id: i + 1, voters: drawVoters(voters, servers, random) };
      });
    },
    process: members,
    client: (ports, configuration, done, waits, ask, all) =>
      new GroupsClient(
        ports,
        all,
        (own) => new ReplicaClient(own, configuration, done, waits, (op) => ask(op, own.group), parts),
      ),
    codec: replicaCodec,
    tap: (show, { sizes }) => new ReplicaTap(show, sizes),
    protocolTap: (show, configuration) =>
      new ProtocolTap(show, optionsOf(configuration, parts.options ?? {}, [])),
    inspector,
    rotsAtOnce: 'snapshot-',
    selectors: (all) => new GroupSelectors(all, (voters) => new CoordinationSelectors(voters)),
    planted: (replaced) => replicaGroups(groups, draws, replaced),
  };
}
