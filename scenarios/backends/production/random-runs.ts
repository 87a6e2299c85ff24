/** Plans the runs of `production()` outside the fault sweep: those with short delays or random faults. */
import assert from 'node:assert';
import { oneOf } from '../../../sim/random/distributions.ts';
import type { DrawContext } from '../../../sim/faults/faults.ts';
import { slow } from '../../../sim/faults/nemesis/links.ts';
import { serversNamed } from '../../../sim/faults/nemesis/only.ts';
import { hosts } from '../../../sim/faults/targets.ts';
import { drawFrom } from '../../engine/author/faults.ts';
import { burstsUs } from './idle-gaps.ts';
import type { Draft } from './pairs.ts';
import { firstThemes, harmless, storms, themes, type Storm, type StormName, type Theme } from './storms.ts';
import type { BaselineFacts } from './baseline/baseline-facts.ts';

/** The range of the delay of each link in a run with only short delays. */
const DELAY_US = [20_000, 60_000] as const;
/** In the first rounds of storms, each theme comes alone. */
const ROUNDS_ALONE = 2;
/** In later rounds, one in this many storms is long. */
const LONG_EVERY = 3;

export interface Choices {
  readonly context: DrawContext;
  readonly facts: BaselineFacts;
  /** The hosts that faults may hit. */
  readonly hosts: readonly number[];
  readonly isUsed: (name: StormName | 'sweep') => boolean;
}

export interface Drawn {
  readonly drafts: readonly Draft[];
  /** When all clients make their first calls. */
  readonly bursts?: readonly number[];
}

/** The times of storms are chosen for a load of this length. */
const STORM_US = 20_000_000;

/** No request may fail in such a run. */
export function delayRun(turn: number, choices: Choices): Drawn {
  const { context, facts } = choices;
  const { idleLimitsUs } = facts;
  const delayUs = context.random.between(...DELAY_US);
  const limitUs = idleLimitsUs[turn % idleLimitsUs.length];
  const bursts = limitUs === undefined ? [] : burstsUs(limitUs, delayUs, context.random);
  const delayed: Draft = {
    fault: slow.id,
    when: { atUs: 1 },
    durationUs: (bursts.at(-1) ?? 0) + (context.faultPhaseUs >> 1),
    target: hosts(...choices.hosts),
    args: { amount: delayUs },
  };
  return { drafts: [delayed, ...harmless.flatMap((name) => draw(name, false, choices))], bursts };
}

/** The themes of the first runs. Between them, they have each storm that the system can get. */
export function firstThemesFor(choices: Choices): readonly Theme[] {
  return usable(firstThemes, choices);
}

/**
 * After the first themes comes each theme with short faults, then each with long ones, then two at a time.
 */
export function faultRun(turn: number, choices: Choices): Drawn & { readonly theme: Theme } {
  const { random } = choices.context;
  const first = firstThemesFor(choices);
  const later = usable(themes, choices);
  if (later.length === 0) return { drafts: [], theme: [] };
  const firstTheme = first[turn];
  if (firstTheme !== undefined)
    return { drafts: firstTheme.flatMap((name) => draw(name, false, choices)), theme: firstTheme };
  const round = Math.floor((turn - first.length) / later.length);
  const isAlone = round < ROUNDS_ALONE;
  const second = isAlone ? [] : oneOf(later, random);
  const theme = later[(turn - first.length) % later.length];
  assert(theme !== undefined);
  const names = [...new Set([...theme, ...second])];
  const drafts = names.flatMap((name) =>
    draw(name, isAlone ? round === 1 : random.below(LONG_EVERY) === 0, choices),
  );
  return { drafts, theme: names };
}

/** The distinct themes that are left for this system. */
function usable(all: readonly Theme[], choices: Choices): readonly Theme[] {
  const left = all.map((theme) => theme.filter((name) => targetsOf(name, choices).length > 0));
  return [...new Map(left.map((theme) => [theme.join(), theme])).values()].filter(({ length }) => length > 0);
}

function draw(name: StormName, isLong: boolean, choices: Choices): readonly Draft[] {
  const targets = targetsOf(name, choices);
  if (targets.length === 0) return [];
  // A shorter load gets as many faults, closer together.
  const { context } = choices;
  const storm: Storm = storms[name];
  const faultPhaseUs = Math.max(context.faultPhaseUs, storm.isSteady === true ? 0 : STORM_US);
  const sooner = (us: number): number => Math.floor(us * (context.faultPhaseUs / faultPhaseUs));
  return drawFrom(storm.make(targets, isLong), { ...context, faultPhaseUs }).map(({ when, ...draft }) => ({
    ...draft,
    when: 'atUs' in when ? { atUs: sooner(when.atUs) } : { ...when, afterUs: sooner(when.afterUs) },
  }));
}

/** The names of the hosts that a storm may hit. */
function targetsOf(name: StormName, { context, facts, hosts: allowed, isUsed }: Choices): readonly string[] {
  if (!isUsed(name) || (name === 'repeatedCalls' && !facts.speaksHttp)) return [];
  // A restart would run a script again that has done its work.
  const hit = allowed.filter(
    (host) => !facts.scripts.includes(host) && (name !== 'fullDisks' || facts.writers.includes(host)),
  );
  return (context.services ?? [])
    .filter(storms[name].hits)
    .flatMap((one) => (one.hosts.length === 1 ? [one.name] : one.hosts.map((_, i) => `${one.name}-${i + 1}`)))
    .filter((host) => serversNamed(context, host).some((one) => hit.includes(one)));
}
