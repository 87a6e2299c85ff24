/** Adds the checkers for livelocks to each scenario that checks a user's Raft from its messages. */
import type { Property } from '../../../properties/property.ts';
import { electionsEnd, followersCatchUp, namingLoops } from '../../../properties/programs/raft/livelocks.ts';
import type { ScenarioSpec, System } from '../../engine/author/scenario.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { hears } from '../../../properties/property.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';

/** These notice a stall from the side of the clients. */
const ofProgress = ['progress', 'raft-progress'];

export function withLivelockCheckers(spec: ScenarioSpec): ScenarioSpec {
  // `scenario()` explains later what is wrong with a specification that is not well-formed.
  const listed: readonly (Property | undefined)[] = Array.isArray(spec.properties) ? spec.properties : [];
  const checksRaft = listed.some((one) => one?.family === 'raft' && hears(one, 'raft-messages'));
  const hasThem = listed.some((one) => one?.id === followersCatchUp.id || one?.id === electionsEnd.id);
  if (!checksRaft || hasThem || !runsPrograms(traitsOf((spec.process as System | undefined) ?? {})))
    return spec;
  const own = spec.properties.map((one) => (ofProgress.includes(one?.id) ? namingLoops(one) : one));
  return { ...spec, properties: [...own, followersCatchUp, electionsEnd] };
}
