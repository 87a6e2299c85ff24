/** Sets up the warnings of `healthy()` for partial writes, repeated effects and amplified requests. */
import { checkedCount } from '../../../properties/checked-count.ts';
import type { Handler, Property, Watch, WatchContext } from '../../../properties/property.ts';
import { findAmplified } from '../../../properties/backends/warnings/amplified.ts';
import { CallLog } from '../../../properties/backends/warnings/call-log.ts';
import type { Habits } from '../../../properties/backends/warnings/habits.ts';
import { findHalfDone, isAnyHalfDone } from '../../../properties/backends/warnings/half-done.ts';
import type { WarningMatch, WarningRules } from '../../../properties/backends/health/warning-rules.ts';
import { reporter } from '../../../properties/backends/health/warning-rules.ts';
import { AGAIN_US, findTwice } from '../../../properties/backends/warnings/twice.ts';
import { checkNames, checkOptions } from '../../engine/author/check-options.ts';
import type { PlanReader } from '../../programs/runtime/plan-reader.ts';
import type { Planner } from '../../programs/schedule/experiments.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { baselineOf } from './baseline/baseline-run.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

export type { WarningRules };

export const warningOptions = {
  /** Whether to warn of a partial write, which is a call that stores only some of its usual writes. */
  halfDone: optional<boolean | WarningRules>(),
  /**
   * Whether to warn of a row that is inserted twice, or of a request to an outside service that is sent
   * twice.
   */
  twice: optional<boolean | WarningRules>(),
  /** Whether to warn of a call that causes many times its usual number of requests. */
  amplified: optional<boolean | WarningRules>(),
};

/** Each warning is on by default, and `false` switches it off. */
export interface WarningOptions extends OptionsOf<typeof warningOptions> {}

interface Check {
  readonly id: string;
  readonly sentence: string;
  readonly settleMs: number;
  watch(log: CallLog, habits: Habits, report: (found: WarningMatch) => void): Watch;
}

/** A violation may end the run at any time, so checks that can do so look now and then. */
const LOOK_US = 1_000_000;
/** Time for a program to take a second write back. */
const UNDO_US = 5_000_000;

const checks: { readonly [K in keyof Required<WarningOptions>]: Check } = {
  halfDone: {
    id: 'half-done',
    sentence: 'A call stores either none or all of the writes that it always makes in a run without faults.',
    settleMs: 120_000,
    watch(log, { parts }, report) {
      let isHalfDone = false;
      const look = nowAndThen((at) => (isHalfDone = isAnyHalfDone(log, parts, at)));
      return {
        on: {},
        waits(at, isLoadOver = true) {
          if (!isLoadOver) return false;
          // The run must not end on an old look.
          if (isHalfDone) look(at);
          else isHalfDone = isAnyHalfDone(log, parts, at);
          return isHalfDone;
        },
        end: ({ at }) => findHalfDone(log, parts, at).forEach(report),
      };
    },
  },
  twice: {
    id: 'done-twice',
    sentence:
      'No call inserts two rows where it normally inserts one, or sends the same request to an outside service twice.',
    settleMs: AGAIN_US / 1_000,
    watch(log, { once }, report) {
      const look = (beforeUs: number): void => findTwice(log, once, beforeUs).forEach(report);
      const mayLook = nowAndThen((at) => look(at - UNDO_US));
      let waitsUntilUs = 0;
      /** A worker that dies right after its write has not told its queue. */
      const ended = (_: unknown, { at, node }: { readonly at: number; readonly node: number }): void => {
        const last = log.writes.findLast(
          ({ request, step }) =>
            request.taken.from === node && (once.perCall.includes(step) || once.perValues.includes(step)),
        );
        if (last?.request.call === null && at - last.commit.at < LOOK_US) waitsUntilUs = at + AGAIN_US;
      };
      return {
        on: { requestTaken: (_, { at }) => mayLook(at), crashed: ended, exited: ended },
        waits: (nowUs) => nowUs < waitsUntilUs,
        end: () => look(Infinity),
      };
    },
  },
  amplified: {
    id: 'amplified',
    sentence: 'No call causes ten times as many requests as it does in a run without faults (a retry storm).',
    settleMs: 0,
    watch(log, { requests }, report) {
      const look = (): void => findAmplified(log, requests).forEach(report);
      const mayLook = nowAndThen(look);
      return { on: { requestTaken: (_, { at }) => mayLook(at) }, end: look };
    },
  },
};

function nowAndThen(look: (nowUs: number) => void): (nowUs: number) => void {
  let nextUs = 0;
  return (at) => {
    if (at < nextUs) return;
    nextUs = at + LOOK_US;
    look(at);
  };
}

/**
 * The warnings `halfDone`, `twice` and `amplified`, without the other checks of `healthy()`.
 * @throws ScenarioError if an option is unknown or has the wrong type
 */
export function warnings(options: WarningOptions = {}): readonly Property[] {
  checkOptions('warnings()', options, warningOptions);
  return (Object.keys(checks) as (keyof WarningOptions)[]).flatMap((option) => {
    const { [option]: given = true } = options;
    return given === false ? [] : [propertyOf(option, checkedRules(option, given))];
  });
}

function propertyOf(
  option: keyof WarningOptions,
  rules: WarningRules,
): Property & Planner & PlanReader & { readonly rules: WarningRules } {
  const { watch, ...about } = checks[option];
  const unlearnt: Property = {
    ...about,
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    hears: ['requests'],
    watch: () => ({ on: {} }),
  };
  const watchWith =
    (habits: Habits) =>
    (context: WatchContext): Watch => {
      const log = context.shared('call-log', () => new CallLog(habits.services, context.programs?.excuses));
      const checked = checkedCount(context, 'calls');
      const own = watch(log, habits, reporter(context, option, rules));
      const invoked: Handler<'invoked'> = (o, e) => {
        checked.count += 1;
        own.on.invoked?.(o, e);
      };
      return { ...own, on: { ...own.on, invoked } };
    };
  return {
    ...unlearnt,
    rules,
    amendPlan: (plan, context) => ({ ...plan, habits: baselineOf(context).habits }),
    forPlan: ({ habits }) =>
      habits === undefined ? unlearnt : { ...unlearnt, watch: watchWith(habits as Habits) },
  };
}

/** The texts that the warning `halfDone` among these properties does not report. */
export function halfDoneExceptions(properties: readonly Property[]): readonly string[] {
  const halfDone = properties.find(({ id }) => id === checks.halfDone.id) as
    | { readonly rules?: WarningRules }
    | undefined;
  return halfDone?.rules?.except ?? [];
}

/** @throws ScenarioError */
export function checkedRules(option: string, rules: true | WarningRules): WarningRules {
  if (rules === true) return {};
  const isTexts = (value: unknown): boolean =>
    Array.isArray(value) && value.every((one) => typeof one === 'string');
  const isObject = typeof rules === 'object' && rules !== null && !Array.isArray(rules);
  if (isObject) checkNames(`the option ${option}`, rules, ['except', 'rule']);
  if (
    isObject &&
    isTexts(rules.except ?? []) &&
    (typeof rules.rule === 'boolean' || isTexts(rules.rule ?? []))
  )
    return rules;
  throw new ScenarioError(
    `${option} takes false, or lists of texts in except and rule; got ${JSON.stringify(rules)}.`,
    `Write ${option}: { except: ['placeOrder'] }, or ${option}: { rule: true }.`,
  );
}
