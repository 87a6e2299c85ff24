/** Stormglass's own core as a built-in server: a group with keys, locks, barriers and a machine. */
import { limits } from '../../../core/errors.ts';
import type { StateMachine } from '../../../core/machine/user/definition.ts';
import type { ReplicaOptions } from '../../../core/replica/options.ts';
import { integer } from '../../../sim/faults/nemesis/number-rules.ts';
import type { GroupSettings } from '../../../sim/programs/servers/group/replica-host.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { simulatedMachine } from '../../machine/simulated-machine.ts';
import { checkLimits } from '../../replica/replica-system.ts';
import { propertiesOfGroup } from '../group/properties.ts';
import { BUILT_IN_PARTS, type Service } from '../services/service.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const groupOptions = {
  /** The state machine of your application, from `stateMachine()`. Default: none. */
  machine: optional<StateMachine>(),
  /** The number of replicas (default 3). */
  replicas: optional<number>(integer(1, limits.clusterSize, 3)),
  /** The timings and limits of each replica, as for `startReplica()`. */
  replica: optional<ReplicaOptions>(),
};

/** Options of `group()`. */
export interface GroupOptions extends OptionsOf<typeof groupOptions> {}

/** With the default of real hosts, a short run would neither take nor install a snapshot. */
const snapshots: ReplicaOptions = { snapshotEveryEntries: 50, entriesKeptBehindSnapshot: 10 };

/**
 * A group of Stormglass's core on port 7000, for `GroupClient`. With `services({ a: group() })`, its peers
 * are `a-1:7000`, `a-2:7000` and `a-3:7000`. Each run checks its Raft, locks and barriers, and its machine.
 * @throws ScenarioError if an option is wrong
 */
export function group(options: GroupOptions = {}): Service {
  const { replicas = 3 } = checkOptions('group()', options, groupOptions);
  const simulated = options.machine === undefined ? null : simulatedMachine(options.machine);
  const [, { options: ofReplica = {} }] = checkLimits(
    'group()',
    {},
    { options: { ...snapshots, ...options.replica } },
  );
  return {
    run: serverProgram('group'),
    replicas,
    [BUILT_IN_PARTS]: (service, hosts) => ({
      settings: {
        name: service,
        replicas: hosts,
        optionsAt: (ports) => ({ ...ofReplica, ...simulated?.optionsAt(ports) }),
      } satisfies GroupSettings,
      machine: options.machine,
      properties: propertiesOfGroup({
        service,
        hosts: [...hosts.keys()],
        options: ofReplica,
        machine: simulated?.machine,
      }),
    }),
  };
}
