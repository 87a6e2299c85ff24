/** `healthy()`: the checks that any backend should pass, such as no hangs, no crashes and no leaks. */
import { inspect } from 'node:util';
import type { Property } from '../../../properties/property.ts';
import { backgroundResumes } from '../../../properties/backends/health/background-resumes.ts';
import { callsEnd } from '../../../properties/backends/health/calls-end.ts';
import { callsRecover } from '../../../properties/backends/health/calls-recover.ts';
import { drains } from '../../../properties/backends/health/drains.ts';
import { handlersEnd } from '../../../properties/backends/health/handlers-end.ts';
import { loggedErrors } from '../../../properties/backends/health/logged-errors.ts';
import { noCrashes } from '../../../properties/backends/health/no-crashes.ts';
import { noErrors } from '../../../properties/backends/health/no-errors.ts';
import { noLeaks } from '../../../properties/backends/health/no-leaks.ts';
import { replicasUsed } from '../../../properties/backends/health/replicas-used.ts';
import { stopsInTime } from '../../../properties/backends/health/stops-in-time.ts';
import { lostUpdates } from '../../../properties/programs/services/lost-updates.ts';
import { checkNames, checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { laterCalls } from './later-plan.ts';
import type { WarningOptions, WarningRules } from './warnings.ts';
import { checkedRules, warnings, warningOptions } from './warnings.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** `false` switches a check off. In its exceptions, `*` stands for any text. */
export type HealthCheckOption = boolean | { readonly except?: readonly string[] };

const healthyOptions = {
  /** Whether to check that calls and request handlers end. Exceptions: client functions, routes, services. */
  hangs: optional<HealthCheckOption>(),
  /**
   * Whether to check that each client function works again after the faults. Exceptions: client functions.
   */
  recovery: optional<HealthCheckOption>(),
  /**
   * Whether to check that no restarted program dies of an uncaught error. Exceptions: services, errors
   * (`TypeError: *`), lines (`shop.ts:14`).
   */
  crashes: optional<HealthCheckOption>(),
  /** Whether to check that programs stop in time after SIGTERM. Exceptions: services. */
  shutdown: optional<HealthCheckOption>(),
  /**
   * Whether to check for leaks. Exceptions: services, lines, and the words `connections`, `timers`,
   * `listeners` and `transactions`.
   */
  leaks: optional<HealthCheckOption>(),
  /** Whether to check for errors that no fault explains. Exceptions: client functions, routes, statuses. */
  errors: optional<HealthCheckOption>(),
  /** Checks the same as `lostUpdates()`. If the scenario lists that too, its own options count. */
  lostUpdates: optional<HealthCheckOption>(),
  /** Whether to warn of a replica that gets no requests after the faults. Exceptions: services. */
  replicas: optional<boolean | WarningRules>(),
  /** Whether to warn of requests that are dropped at SIGTERM. Exceptions: services, routes. */
  drops: optional<boolean | WarningRules>(),
  /** Whether to warn of a server that comes up only after a restart. Exceptions: services. */
  starts: optional<boolean | WarningRules>(),
  /**
   * Whether to warn of an error that a service prints again and again. Exceptions: services, errors, lines.
   */
  logs: optional<boolean | WarningRules>(),
  /**
   * Whether to warn of a poll, a subscription or a timer that does not resume after the faults. Exceptions:
   * services, requests, lines.
   */
  background: optional<boolean | WarningRules>(),
  /** How long a call may hang or keep failing after the faults: 1,000 to 3,600,000. Default: 120,000. */
  withinMs: optional<number>(),
};

/** Options of `healthy()`. Every check is on by default. */
export interface HealthyOptions extends WarningOptions, OptionsOf<typeof healthyOptions> {}

/** The options that switch a check whose findings are violations, and those whose findings are warnings. */
type CheckName = 'hangs' | 'recovery' | 'crashes' | 'shutdown' | 'leaks' | 'errors' | 'lostUpdates';
type WarningName = Exclude<keyof HealthyOptions, CheckName | 'withinMs'>;

/** Above usual time limits, and the longest pause between two retransmissions of TCP. */
const WITHIN_MS = 120_000;

/**
 * The checks that every backend should pass. Each option of a check takes `false` or `{ except: [...] }`, and
 * that of a warning also takes `{ rule: true }`.
 *
 * ```ts
 * properties: [...healthy({ hangs: { except: ['subscribe'] } }), atEnd('everyOrderIsPaidOnce')]
 * ```
 * @throws ScenarioError if an option is wrong
 */
export function healthy(options: HealthyOptions = {}): Property[] {
  checkOptions('healthy()', options, { ...healthyOptions, ...warningOptions });
  const { halfDone = true, twice = true, amplified = true } = options;
  const rulesOf = (name: WarningName): WarningRules | false =>
    options[name] === false ? false : checkedRules(name, options[name] ?? true);
  const warning = (name: WarningName, make: (rules: WarningRules) => Property): Property[] => {
    const rules = rulesOf(name);
    return rules === false ? [] : [make(rules)];
  };
  const withinUs = checkedWithinMs(options) * 1_000;
  const check = (
    name: CheckName,
    make: (exceptions: { except: readonly string[] }) => Property,
  ): Property[] => (options[name] === false ? [] : [make({ except: exceptionsOf(name, options[name]) })]);
  const checks = [
    ...check('hangs', (exceptions) => callsEnd(exceptions, withinUs)),
    ...check('recovery', (exceptions) => callsRecover(exceptions, withinUs)),
    ...check('leaks', noLeaks),
    ...warning('replicas', (rules) => replicasUsed(rules, withinUs)),
    ...check('hangs', (exceptions) => handlersEnd(exceptions, withinUs)),
    ...warning('background', (rules) => backgroundResumes(rules, withinUs)),
  ];
  const [first, ...others] = checks;
  const later = {
    withinUs,
    findsLeaks: options.leaks !== false,
    watchesReplicas: options.replicas !== false,
    learns: {
      listeners: options.crashes !== false,
      lastingRoutes: options.hangs !== false,
      errors: options.logs !== false,
      background: options.background !== false,
    },
  };
  return [
    // These checks share the calls after the healing, so one of them plans for all.
    ...(first === undefined ? [] : [{ ...first, ...laterCalls(later) }, ...others]),
    ...check('crashes', (exceptions) => noCrashes(exceptions, rulesOf('starts'))),
    ...check('shutdown', stopsInTime),
    ...check('errors', noErrors),
    ...check('lostUpdates', (exceptions) => ({ ...lostUpdates(exceptions), isDefault: true })),
    ...warning('drops', drains),
    ...warning('logs', (rules) => loggedErrors(rules, withinUs)),
    ...warnings({ halfDone, twice, amplified }),
  ];
}

function checkedWithinMs({ withinMs = WITHIN_MS }: HealthyOptions): number {
  if (Number.isInteger(withinMs) && withinMs >= 1_000 && withinMs <= 3_600_000) return withinMs;
  throw new ScenarioError(
    `withinMs of healthy() takes a whole number from 1000 to 3600000; got ${inspect(withinMs)}.`,
    'Write withinMs: 300_000.',
  );
}

function exceptionsOf(name: string, option: HealthCheckOption = true): readonly string[] {
  if (option === true) return [];
  if (typeof option === 'object' && option !== null && !Array.isArray(option)) {
    checkNames(`${name} of healthy()`, option, ['except']);
    const { except = [] } = option;
    if (Array.isArray(except) && except.every((one) => typeof one === 'string')) return except;
  }
  throw new ScenarioError(
    `${name} of healthy() takes false, or exceptions; got ${inspect(option)}.`,
    `Write ${name}: false, or ${name}: { except: ['name'] }.`,
  );
}
