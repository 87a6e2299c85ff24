/** A MongoDB server as a service. */
import { inspect } from 'node:util';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { RESTART_MS } from './restart.ts';
import type { Service } from '../services/services.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const mongodbOptions = {
  /** The name of its replica set, which `?replicaSet=` in an address must match. Default: `rs0`. */
  replicaSet: optional<string>(checkReplicaSet),
  /** Passwords by user, for programs that log in. Default: none. Programs need not log in. */
  users: optional<{ readonly [user: string]: string }>(checkUsers),
};

/** Options of `mongodb()`. */
export interface MongodbOptions extends OptionsOf<typeof mongodbOptions> {}

/**
 * A MongoDB server on port 27017, for the official driver and Mongoose:
 * `services({ mongo: mongodb(), shop: './shop.ts' })`. Programs connect to `mongodb://mongo/shop`.
 * @throws ScenarioError for an invalid option
 */
export function mongodb(options: MongodbOptions = {}): Service {
  checkOptions('mongodb()', options, mongodbOptions);
  const { replicaSet = 'rs0', users = {} } = options;
  return {
    run: serverProgram('mongodb'),
    env: { MONGODB: JSON.stringify({ replicaSet, users }) },
    restartMs: RESTART_MS,
  };
}

function checkReplicaSet(replicaSet: string): void {
  if (typeof replicaSet !== 'string' || replicaSet === '')
    throw new ScenarioError(
      `replicaSet of mongodb() must be a name; got ${inspect(replicaSet)}.`,
      "Write replicaSet: 'rs0'.",
    );
}

function checkUsers(users: Readonly<Record<string, string>>): void {
  if (
    users === null ||
    typeof users !== 'object' ||
    Array.isArray(users) ||
    Object.values(users).some((one) => typeof one !== 'string')
  )
    throw new ScenarioError(
      'users of mongodb() must give a password for each user.',
      "Write users: { root: 'secret' }.",
    );
  if (Object.entries(users).flat().includes(''))
    throw new ScenarioError(
      'users of mongodb() has an empty name or an empty password, and MongoDB creates no such user.',
      "Write users: { root: 'secret' }, or leave the option out, so that programs need not log in.",
    );
}
