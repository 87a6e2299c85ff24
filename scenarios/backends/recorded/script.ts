/** Holds the requests of a recording, with the guesses about their values that a dry run may correct. */
import { group } from 'd3-array';
import { fieldsOf } from '../../programs/services/journeys/fields.ts';
import { fieldKey, type JourneyStep, type Link } from '../../programs/services/journeys/journey.ts';
import type { Chosen } from './fresh.ts';
import type { Step } from './steps.ts';

export interface Script {
  readonly steps: readonly Step[];
  /** The values that are new in each call. */
  readonly fresh: ReadonlySet<Chosen>;
  /** The writes that a run makes only once, with their recorded values. */
  readonly once: ReadonlySet<number>;
}

/** All that the calls of a journey need. Steps name each other by their positions in the journey. */
export interface Form {
  readonly steps: readonly JourneyStep[];
  readonly chosen: readonly Chosen[];
}

/** A step that fails is sent with at most so many single values changed. */
const TOGGLES_MAX = 6;

export function scriptOf(steps: readonly Step[]): Script {
  const fresh = new Set(steps.flatMap(({ chosen }) => chosen.filter((one) => one.seemsUnique)));
  return { steps, fresh, once: new Set() };
}

/** The earlier steps that have given or chosen values of this one, and its logins. */
export function needsOf({ steps, fresh, once }: Script, at: number): readonly number[] {
  const { links, chosen, logins } = steps[at]!;
  const choosers = chosen.filter((one) => fresh.has(one)).map(({ step }) => step);
  // Another account must not become the first one.
  const accounts = [...once].filter((step) => steps[step]!.makesAccount);
  return [...links.map(({ from }) => from.step), ...choosers, ...logins, ...accounts].filter(
    (step) => step < at,
  );
}

/** In the order of the recording. */
export function withNeeds(script: Script, some: readonly number[]): readonly number[] {
  const all = new Set(some);
  for (const at of all) for (const other of needsOf(script, at)) all.add(other);
  return [...all].sort((a, b) => a - b);
}

/**
 * The steps that log in to an account of the set-up. A client makes them once for all its journeys, because
 * logins are slow and have rate limits. A journey that tests a login or a logout has its own session.
 */
export function sessionIn(script: Script, all: readonly number[], own: readonly number[]): readonly number[] {
  const { steps, fresh, once } = script;
  const ended = withNeeds(
    script,
    all.filter((at) => steps[at]!.effect === 'logout'),
  );
  const isShared = (at: number): boolean =>
    once.has(at) ||
    (/^(login|none)$/.test(steps[at]!.effect) &&
      !own.includes(at) &&
      !ended.includes(at) &&
      !steps[at]!.chosen.some((one) => fresh.has(one) && !once.has(one.step)));
  return all
    .filter((at) => steps[at]!.effect === 'login')
    .map((at) => withNeeds(script, [at]))
    .filter((login) => login.every(isShared))
    .flat();
}

/** Scripts in which other values of this step are new. @param said its error, which may name the value */
export function withOtherValues(script: Script, at: number, said: string): readonly Script[] {
  const { chosen, request } = script.steps[at]!;
  const isNamed = ({ value }: Chosen): boolean => said.includes(value);
  const own = chosen.filter((one) => one.step === at && (one.wasShown !== true || isNamed(one)));
  const fresh = own.filter((one) => script.fresh.has(one));
  const toggled = (some: readonly Chosen[]): Script => {
    const next = new Set(script.fresh);
    for (const one of some)
      if (next.has(one)) next.delete(one);
      else next.add(one);
    return { ...script, fresh: next };
  };
  const singles = [...new Set([...own.filter(isNamed), ...fresh, ...own])];
  const kept = own.filter((one) => !fresh.includes(one));
  // Each item of a list may need a new value, and the error names only the first.
  const fields = fieldsOf(request);
  const keysOf = ({ value }: Chosen): string[] => fields.filter((one) => one.value === value).map(fieldKey);
  const namedKeys = kept.filter(isNamed).flatMap(keysOf);
  const alike = kept.filter((one) => keysOf(one).some((key) => namedKeys.includes(key)));
  const groups = [alike, fresh, kept.filter(({ isName }) => isName), kept].filter(({ length }) => length > 1);
  return [...singles.slice(0, TOGGLES_MAX).map((one) => [one]), ...groups].map(toggled);
}

/** Scripts in which a link of this step has another source among these steps, is added, or is left out. */
export function withOtherLinks(script: Script, at: number, among: readonly number[]): readonly Script[] {
  const step = script.steps[at]!;
  const { links } = step;
  const isAmong = (from: Link['from']): boolean => among.includes(from.step);
  const moved = links.flatMap((link, i) =>
    link.others.filter(isAmong).map((from) => links.with(i, { ...link, from })),
  );
  const possible = step.possibleLinks
    .filter(({ key, value }) => !links.some((one) => one.key === key && one.value === value))
    .map((link) => [link.from, ...link.others].filter(isAmong).map((from) => ({ ...link, from })));
  // `from` and `to` may both be ids. But an amount may equal an id by chance.
  const byKey = [
    ...group(
      possible.flatMap(([first]) => first ?? []),
      ({ key }) => key,
    ).values(),
  ];
  const pairs = byKey.flatMap((some, i) => byKey.slice(i + 1).map((other) => [...some, ...other]));
  const seconds = possible.flatMap((sources) => sources.slice(1).map((one) => [one]));
  const added = [...byKey, ...pairs, ...seconds].slice(0, 2 * TOGGLES_MAX).map((more) => [...links, ...more]);
  const sure = links.filter(({ isDoubtful }) => isDoubtful !== true);
  return [...moved, ...added, ...(sure.length < links.length ? [sure] : [])].map((changed) => ({
    ...script,
    steps: script.steps.with(at, { ...step, links: changed }),
  }));
}

/** Scripts in which one field of this step keeps its value: a user may have the name of a role. */
export function withRecordedValue(script: Script, at: number): readonly Script[] {
  const step = script.steps[at]!;
  const earlier = step.chosen.filter((one) => one.step < at && script.fresh.has(one));
  return fieldsOf(step.request)
    .filter((field) => earlier.some(({ value }) => value === field.value))
    .slice(0, TOGGLES_MAX)
    .map((field) => ({ ...step, settings: [...(step.settings ?? []), fieldKey(field)] }))
    .map((changed) => ({ ...script, steps: script.steps.with(at, changed) }));
}

/** The values that these steps choose anew in each call. */
export function freshIn({ steps, fresh, once }: Script, all: readonly number[]): readonly Chosen[] {
  return all.flatMap((at) =>
    steps[at]!.chosen.filter((one) => one.step === at && fresh.has(one) && !once.has(at)),
  );
}

export function formOf(script: Script, all: readonly number[], session: readonly number[]): Form {
  const steps = all.map((at): JourneyStep => {
    const {
      chosen: _,
      effect: _effect,
      logins: _logins,
      variant: _variant,
      makesAccount: _makesAccount,
      possibleLinks: _possibleLinks,
      links,
      ...step
    } = script.steps[at]!;
    return {
      ...step,
      links: links.map(({ key, value, from }) => ({
        key,
        value,
        from: { ...from, step: all.indexOf(from.step) },
      })),
      ...(session.includes(at) && { session: at }),
      ...(script.once.has(at) && { once: at }),
    };
  });
  return { steps, chosen: freshIn(script, all).map((one) => ({ ...one, step: all.indexOf(one.step) })) };
}
