/** `replay --without`: leaves faults out of a repro. */
import { faultOnHosts } from '../../../reports/words/fault-words.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { instant } from '../../../reports/words/figures.ts';
import type { Episode } from '../../../sim/plan.ts';
import { faultsOf, strikeOf } from '../../engine/author/plan-parts.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { pinnedOf } from '../../engine/replay/repro-file.ts';

/** An error lists so many of the faults, the last ones. */
const LISTED_MAX = 20;

export interface EditedRepro {
  readonly repro: Repro;
  /** How it has changed, as the start of a sentence. */
  readonly edit: string;
}

/**
 * The other faults still strike the same hosts at the same times.
 * @param asked each is the number of a fault, or the name of a kind
 * @throws InputError BAD_WITHOUT
 */
export function reproWithout(repro: Repro, asked: readonly string[]): EditedRepro {
  const { plan, resolutions } = pinnedOf(repro);
  const describe = (episode: Episode): string => {
    const strike = strikeOf(episode, resolutions);
    // A round begins at a step of a server, so its plan does not know its time.
    const time = strike === null || strike.fromUs === 0 ? '' : ` at ${instant(strike.fromUs)}`;
    return `${faultOnHosts(episode.fault, strike?.hosts ?? [], plan.world)}${time}`;
  };
  const all = faultsOf(plan);
  const isNamed = ({ id, fault }: Episode, text: string): boolean => text === String(id) || text === fault;
  const unknown = asked.find((text) => !all.some((episode) => isNamed(episode, text)));
  if (unknown !== undefined) {
    const struck = all.filter(
      (one) => (strikeOf(one, resolutions)?.fromUs ?? Infinity) <= repro.violation.at,
    );
    const listed = struck.slice(-LISTED_MAX).map((one) => `--without ${one.id}   ${describe(one)}`);
    throw new InputError(
      'BAD_WITHOUT',
      `this run has no fault "${unknown}". --without takes the number of a fault, or the name of its kind.`,
      listed.length === 0 ? ['No fault strikes before its violation.'] : listed,
    );
  }
  const gone = all.filter((episode) => asked.some((text) => isNamed(episode, text)));
  const isKept = (id: number): boolean => !gone.some((episode) => episode.id === id);
  // The plan of `pinnedOf` has the values of secrets, so the new repro is made from the stored one.
  const world = { ...repro.plan.world, episodes: repro.plan.world.episodes.filter(({ id }) => isKept(id)) };
  const [only] = gone;
  return {
    repro: {
      ...repro,
      plan: { ...repro.plan, world },
      resolutions: repro.resolutions.filter(({ episode }) => isKept(episode)),
    },
    edit: `The run lacks ${only !== undefined && gone.length === 1 ? describe(only) : `${gone.length} of its faults`}`,
  };
}
