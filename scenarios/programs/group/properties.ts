/**
 * The checkers of a `group()`. They are those of the core's own scenarios, and each sees a run that has only
 * the replicas of this group. Their ids end with its name: `raft-in-a`, `moneyIsConserved-in-a`.
 */
import { timings } from '../../../core/errors.ts';
import type { StateMachine } from '../../../core/machine/user/definition.ts';
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { ReplicaOptions } from '../../../core/replica/options.ts';
import { defaultRhoPpm } from '../../../core/replica/replica.ts';
import { barrierProperties, lockProperties, raftSafety } from '../../../properties/built-in.ts';
import type { Finding } from '../../../properties/finding.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import type { Handlers, Property, WatchContext } from '../../../properties/property.ts';
import { Watchers } from '../../../properties/watchers.ts';
import { propertiesOfMachine } from '../../machine/properties.ts';
import { hears } from '../../../properties/property.ts';
import { replicaKind } from '../../engine/author/system-kind.ts';

/** The observations of the world about one host that those checkers need. */
const ofHosts = [
  'started',
  'crashed',
  'paused',
  'resumed',
  'fsyncStarted',
  'fsynced',
  'folderSynced',
  'damaged',
];

export interface WatchedGroup {
  readonly service: string;
  readonly hosts: readonly number[];
  readonly options: ReplicaOptions;
  readonly machine: StateMachine | undefined;
}

export function propertiesOfGroup(group: WatchedGroup): readonly Property[] {
  const { service, machine } = group;
  const ofCore = {
    raft: raftSafety.filter((one) => one !== processAlive),
    // No tap shows them the messages of clients.
    locks: lockProperties.filter((one) => !hears(one, 'core-messages')),
    barriers: barrierProperties,
  };
  const inGroup = (id: string, sentence: string, checkers: readonly Property[]): Property => ({
    id: `${id}-in-${service}`,
    sentence,
    family: 'group',
    assumes: [...new Set(checkers.flatMap(({ assumes }) => assumes))],
    needs: 'virtual-time',
    // Programs need not use all that a group offers.
    mayNeverRun: true,
    watch: (context) => ({ on: watched(checkers, group, context) }),
  });
  return [
    ...Object.entries(ofCore).map(([id, all]) =>
      inGroup(id, `The group ${service} keeps the rules of ${id}.`, all),
    ),
    ...(machine === undefined ? [] : propertiesOfMachine(machine)).map((one) =>
      inGroup(one.id, one.sentence, [one]),
    ),
  ];
}

function watched(
  checkers: readonly Property[],
  { hosts, options }: WatchedGroup,
  context: WatchContext,
): Handlers {
  const facts = {
    ...context,
    servers: hosts.filter((host) => context.servers.includes(host)),
    traits: replicaKind.traits,
    timings: { ...timings, ...options.timings, rhoPpm: options.rhoPpm ?? defaultRhoPpm },
    programs: undefined,
  };
  const fail = ({ property, rule = '', at: _at, seq: _seq, nodes: _nodes, ...violation }: Finding): void =>
    context.fail({ ...violation, rule: checkers.length > 1 ? `${property}/${rule}` : rule });
  const watchers = new Watchers(checkers, facts, fail);
  const show = (observation: Observation, envelope: Envelope): void => {
    if (hosts.includes(envelope.node)) watchers.observe(observation, envelope);
  };
  return {
    ...Object.fromEntries(ofHosts.map((kind) => [kind, show])),
    inGroup: ({ observation }, envelope) => show(observation, envelope),
  } as Handlers;
}
