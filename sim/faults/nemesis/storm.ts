/**
 * A storm starts one fault after another. It draws each from the given kinds by weight, and draws how long it
 * lasts. All functions of this folder that make faults are storms of one or a few kinds. Several storms in a
 * scenario may overlap.
 */
import type { Random } from '../../../core/ports.ts';
import { shown } from '../../../core/text/bad-option.ts';
import type { DrawContext, EpisodeDraft, Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import { earliestUs } from '../targets.ts';
import { frequency, overlap } from './number-rules.ts';
import { unquoted, wrongNumber, type NumberRules } from './option-numbers.ts';
import { required, withDefault, wrongName, wrongValue } from './option-schema.ts';
import type { OptionsOf, Schema, Settled } from './option-schema.ts';

/** A triggered fault may start this much later than its earliest time. */
const TRIGGER_SLACK_US = 250_000;

/** Milliseconds: a number, or a range [min, max] to draw from. */
export type Span = number | readonly [min: number, max: number];

/** One kind of fault that `storm()` may draw. */
export interface StormKind {
  readonly fault: Fault;
  /** Relative frequency: an integer ≥ 0. */
  readonly weight: number;
  /** The episode that starts, or is armed, at `atUs`. */
  draft(context: DrawContext, atUs: number, durationUs: number): EpisodeDraft;
}

/** A kind that starts at the drawn instant, without a trigger. */
export function startsAt(
  fault: Fault,
  weight: number,
  aim: (context: DrawContext) => Pick<EpisodeDraft, 'target'> & Partial<Pick<EpisodeDraft, 'args'>>,
): StormKind {
  return {
    fault,
    weight,
    draft(context, atUs, durationUs) {
      const { target, args = {} } = aim(context);
      return { when: { atUs }, durationUs, target, args };
    },
  };
}

type ToHost = (control: FaultControl, host: number, episode: Episode) => void;

/** A fault that does the same to each host that it hits. */
export function onEachHost(about: Omit<Fault, 'start' | 'stop'>, start: ToHost, stop: ToHost): Fault {
  return {
    ...about,
    start(control, targets, episode) {
      for (const host of targets) start(control, host, episode);
    },
    stop(control, targets, episode) {
      for (const host of targets) stop(control, host, episode);
    },
  };
}

/** The options of a nemesis are wrong. This is found while the scenario is loaded. */
export class BadFaultError extends RangeError {
  readonly code = 'BAD_SCENARIO';
  /** The correction. */
  readonly next: string;
  constructor(message: string, next: string) {
    super(message);
    this.name = 'BadFaultError';
    this.next = next;
  }
}

/**
 * The options of a fault, with the defaults of those that are missing, and with numbers in strings read. An
 * option whose name ends with `Ms` must be a `Span`.
 * @param nested the name of the option that `given` is the value of, such as `kinds`
 * @throws BadFaultError if `given` has an unknown option, or a value that the schema refuses
 */
export function withDefaults<S extends Schema>(
  what: string,
  given: OptionsOf<NoInfer<S>>,
  schema: S,
  nested?: string,
): Settled<S> {
  const owner = nested === undefined ? what : what.replace('()', `({ ${nested} })`);
  const wrong =
    wrongName(owner, given, Object.keys(schema)) ?? wrongValue(what, given, schema, nested && `${nested}.`);
  if (wrong !== null) throw new BadFaultError(wrong.message, wrong.next);
  const values = Object.entries(schema).map(([name, { usual, rule }]) => {
    const value = (given as Record<string, unknown>)[name];
    if (value === undefined) return [name, usual];
    if (name.endsWith('Ms')) checkSpan(name, value as Span);
    if (typeof usual === 'boolean' && typeof value !== 'boolean')
      throw new BadFaultError(`${name} is ${shown(value)}: it takes true or false.`, `${name}: false`);
    const takesNumbers = typeof rule === 'object' || typeof [usual].flat()[0] === 'number';
    return [name, takesNumbers ? unquoted(value) : value];
  });
  return Object.fromEntries(values) as Settled<S>;
}

/**
 * Checks the numbers that are no spans of time, and prints a warning for each likely slip.
 * @throws BadFaultError if a value can mean nothing
 */
function checkAmounts<O>(what: string, given: O, rules: NumberRules<NoInfer<O>>, prefix = ''): void {
  const wrong = wrongNumber<O>(what, given, rules, prefix);
  if (wrong !== null) throw new BadFaultError(wrong.message, wrong.next);
}

/** @throws BadFaultError if a time is negative or not finite, or a range ends before it begins */
function checkSpan(name: string, span: Span): void {
  const [min, max]: readonly unknown[] = Array.isArray(span) ? span : [span, span];
  const areNumbers = typeof min === 'number' && typeof max === 'number';
  if (areNumbers && min >= 0 && min <= max && Number.isSafeInteger(Math.round(max * 1_000))) return;
  throw new BadFaultError(
    `${name} is ${shown(span)}: times are in milliseconds, 0 or more, with the smaller one first.`,
    `${name}: [200, 2_000]`,
  );
}

/** @throws BadFaultError unless it is one time of at least a millisecond */
export function checkElectionMs(electionMs: unknown): void {
  if (typeof electionMs === 'number' && electionMs >= 1) return;
  throw new BadFaultError(
    `electionMs is ${shown(electionMs)}: it takes one number of milliseconds, 1 or more.`,
    'electionMs: 200',
  );
}

/** Draws microseconds from a range of milliseconds. A plain number takes no draw. */
export function drawUs(span: Span, random: Random): number {
  if (typeof span === 'number') return Math.round(span * 1000);
  return random.between(Math.round(span[0] * 1000), Math.round(span[1] * 1000));
}

/** Draws a whole number from a range. A plain number takes no draw. */
export function drawWhole(range: Span, random: Random): number {
  return typeof range === 'number' ? range : random.between(range[0], range[1]);
}

function drawKind(kinds: readonly StormKind[], random: Random): StormKind {
  let total = 0;
  for (const kind of kinds) total += Number(kind.weight);
  let at = random.below(total);
  for (const kind of kinds) {
    at -= kind.weight;
    if (at < 0) return kind;
  }
  throw new Error(`no kind of fault at ${at} of ${total}`);
}

const stormOptions = {
  /** The time from the start of one fault to that of the next. */
  everyMs: required<Span>(),
  /** How long a fault lasts. */
  lastMs: required<Span>(),
  /** The kinds of fault to draw from. */
  kinds: required<readonly StormKind[]>(),
  /** How many of its faults may be in force at once (default: any number). */
  atOnceMax: withDefault(Infinity),
};

/** The options of `storm()`. */
export interface StormOptions extends OptionsOf<typeof stormOptions> {}

/**
 * Starts a fault every `everyMs` (start to start) for `lastMs`, until the faults of the run end. It skips an
 * instant if `atOnceMax` of its own faults are in force. A fault that waits for a trigger counts from when it
 * is armed.
 * @throws BadFaultError if no kind has a weight above 0, a number is wrong, or an option is unknown
 */
export function storm(options: StormOptions): Nemesis {
  checkAmounts('storm()', options, { atOnceMax: overlap });
  options.kinds?.forEach((kind, i) => checkAmounts('storm()', kind, { weight: frequency }, `kinds[${i}].`));
  return stormOfChecked(options);
}

/** `storm()` for a caller that has checked the weights and the overlap under the names of its own options. */
export function stormOfChecked(options: StormOptions): Nemesis {
  const { everyMs, lastMs, kinds: given, atOnceMax } = withDefaults('storm()', options, stormOptions);
  const kinds = given.filter((kind) => kind.weight > 0);
  if (kinds.length === 0) {
    throw new BadFaultError(
      'Random faults need a kind of fault with a weight above 0.',
      'give one kind a weight of 1',
    );
  }
  // These two options have no defaults.
  checkSpan('everyMs', everyMs);
  checkSpan('lastMs', lastMs);
  return {
    faults: [...new Set(kinds.map((kind) => kind.fault))],
    drawEpisodes(context) {
      const { random } = context;
      const { faultPhaseUs } = context;
      const drafts: (EpisodeDraft & { fault: string })[] = [];
      /** The ends of the faults that are still in force. */
      let endsUs: number[] = [];
      let atUs = drawUs(everyMs, random);
      while (atUs < faultPhaseUs) {
        const durationUs = drawUs(lastMs, random);
        const kind = drawKind(kinds, random);
        const draft = kind.draft(context, atUs, durationUs);
        endsUs = endsUs.filter((us) => us > atUs);
        if (endsUs.length < atOnceMax) {
          drafts.push({ ...draft, fault: kind.fault.id });
          const slackUs = 'atUs' in draft.when ? 0 : TRIGGER_SLACK_US;
          endsUs.push(earliestUs(draft.when) + slackUs + draft.durationUs);
        }
        // At least a millisecond later, or an interval of 0 would never end.
        atUs += Math.max(1_000, drawUs(everyMs, random));
      }
      return drafts;
    },
  };
}

export function drawServer(context: DrawContext): number {
  return context.random.below(context.servers);
}

/** Every server once, in random order (Fisher–Yates). */
export function drawOrder(context: DrawContext): number[] {
  const order: number[] = [];
  for (let host = 0; host < context.servers; host += 1) order.push(host);
  for (let i = order.length - 1; i > 0; i -= 1) {
    const j = context.random.below(i + 1);
    const kept = order[i] as number;
    order[i] = order[j] as number;
    order[j] = kept;
  }
  return order;
}
