/** For `show --emit script`: tries placeholders in a request, until it has the effect of the recorded one. */
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { isSafe } from '../requests/operations.ts';
import type { Script } from '../world/harness.ts';
import { restore } from '../world/starts.ts';
import type { Exchange } from './exchanges.ts';
import type { Played, Player } from './player.ts';
import { CONSTANT, type Choice, type Slot, type Template, type Templates } from './templates.ts';

/**
 * Which values become new names. Each way is more likely to change what a request means than the one before.
 * - `needed`: only those of requests that cannot be repeated.
 * - `all`: all texts that look like names. `numbers`: also numbers that no response has given.
 */
export const NAMINGS = ['needed', 'all', 'numbers', 'none'] as const;
export type Naming = (typeof NAMINGS)[number];

const GUESSES_MAX = 14;

/**
 * Leaves the data as it is after the request. Null: no guess works, and the data is as before.
 * @param gives whether later requests may use its response
 * @throws Obstacle
 */
export function* fit(
  player: Player,
  templates: Templates,
  source: Exchange,
  { naming, gives }: { readonly naming: Naming; readonly gives: boolean },
): Script<Template | null> {
  const slots = templates.slotsOf(source);
  const saved = yield* player.save();
  let inPlace: readonly Choice[] | null = null;
  let hasWritten = false;
  function* works(choices: readonly Choice[], isRepeat = false): Script<boolean> {
    if (inPlace !== null && !isRepeat) yield* restore(player.bench.harness, saved);
    const played = yield* player.send(templates.templateOf(source, slots, choices));
    inPlace = isRepeat ? [] : choices;
    hasWritten ||= played.steps.some(({ commits }) => commits.length > 0);
    return isAsRecorded(played, source);
  }
  function* firstWorking(guesses: readonly (readonly Choice[])[]): Script<readonly Choice[] | null> {
    for (const guess of guesses) if (yield* works(guess)) return guess;
    return null;
  }
  const names = slots.filter(
    ({ renamed, isNumber }) => renamed !== null && naming !== 'none' && (naming === 'numbers' || !isNumber),
  );
  const withNames = (choices: readonly Choice[], some: readonly Slot[]): readonly Choice[] =>
    slots.map((slot, i) => (some.includes(slot) ? slot.renamed : choices[i]) ?? CONSTANT);
  function* renamed(plain: readonly Choice[]): Script<readonly Choice[]> {
    if (names.length === 0 || (isSafe(source.request) && !hasWritten)) return plain;
    if (naming === 'needed' && (yield* works(plain, true))) return plain;
    const all = withNames(plain, names);
    if (yield* works(all)) return all;
    let best = plain;
    for (const slot of names.length > 1 ? names : []) {
      const more = withNames(best, [slot]);
      if (yield* works(more)) best = more;
    }
    return best;
  }
  const guesses = guessesOf(slots);
  const plain = yield* firstWorking(guesses);
  // The account that a client's login has made is in the data already.
  const chosen =
    plain === null
      ? yield* firstWorking(namingsOf(names).map((some) => withNames(guesses[0] ?? [], some)))
      : yield* renamed(plain);
  if (chosen === null) yield* restore(player.bench.harness, saved);
  else if (chosen !== inPlace) yield* works(chosen);
  saved.release();
  if (chosen === null) return null;
  templates.settle(source, slots, chosen, gives);
  return templates.templateOf(source, slots, chosen);
}

/** The template of a request that was never sent. It has the most likely guess. */
export function guess(templates: Templates, source: Exchange): Template {
  const slots = templates.slotsOf(source);
  return templates.templateOf(source, slots, guessesOf(slots)[0] ?? []);
}

/** The likely choices; live values wherever there are any; then each of the two with one change. */
function guessesOf(slots: readonly Slot[]): readonly (readonly Choice[])[] {
  const likely = slots.map(({ choices }) => choices[0] ?? CONSTANT);
  const live = slots.map(({ choices }) => choices.find((one) => one !== CONSTANT) ?? CONSTANT);
  const withOneChange = (base: readonly Choice[]): readonly (readonly Choice[])[] =>
    slots.flatMap(({ choices }, i) => choices.map((choice) => base.with(i, choice)));
  const all = [likely, live, ...withOneChange(likely), ...withOneChange(live)];
  const keyOf = (choices: readonly Choice[]): string =>
    choices.map((choice, i) => slots[i]?.choices.indexOf(choice)).join();
  return firstOfEach(all, keyOf).slice(0, GUESSES_MAX);
}

/** All names, then all but one: the application may refuse a new value there. */
function namingsOf(names: readonly Slot[]): readonly (readonly Slot[])[] {
  const allButOne = names.map((left) => names.filter((one) => one !== left));
  return [names, ...allButOne].filter(({ length }) => length > 0);
}

function isAsRecorded({ response, steps }: Played, recorded: Exchange): boolean {
  const commits = areasIn(steps, 'commits');
  // A new name may be a part of a key, so only tables and collections must be the same.
  const hasKeys = steps.some(({ keys, commits: own }) => keys.length > 0 && own.length > 0);
  const isChanged = (area: string): boolean =>
    commits.includes(area) || (hasKeys && commits.some((one) => serviceOf(one) === serviceOf(area)));
  return response.status === recorded.response.status && recorded.commits.every(isChanged);
}

function serviceOf(area: string): string {
  return area.slice(0, area.indexOf('/'));
}
