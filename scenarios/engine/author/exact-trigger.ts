/** Reads the field `on` of a fault of `exactly()`: the event for which the fault waits. */
import { nearest } from '../../../core/text/nearest.ts';
import type { Pattern } from '../../../sim/plan.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { checkFields } from './check-options.ts';
import type { System } from './scenario.ts';
import { kindOf } from './system-kind.ts';
import { optional, required } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const triggerFields = {
  /** The kind of event, such as `fsync` or `note`. */
  event: required<string>(),
  /** With `note`: only notes of this name. */
  name: optional<string>(),
  /** This and the next fields narrow down the request or the statement, as in `Pattern`. */
  step: optional<string>(),
  text: optional<string>(),
  kind: optional<string>(),
  row: optional<number>(),
  /** With `send`: only messages of this type. */
  type: optional<string>(),
  /** Default: any server. */
  host: optional<string>(),
  /** Default: 1. */
  nth: optional<number>(),
  /** From the event to the fault. Default: 0. */
  afterMs: optional<number>(),
};

/** The event for which a fault of an `ExactRun` waits. */
export interface ExactTrigger extends OptionsOf<typeof triggerFields> {}

/** The fields that choose among the events of one kind. */
type Choice = Exclude<keyof ExactTrigger, 'event' | 'host' | 'nth' | 'afterMs'>;

/** The events that are no observations, each with the fields that it takes. */
const choicesOf = new Map<string, readonly Choice[]>([
  ['fsync', []],
  ['rename', []],
  ['send', ['type']],
  ['request', ['step', 'text', 'kind']],
  ['statement', ['step', 'text', 'kind', 'row']],
]);

/**
 * The pattern without its host. A protocol may emit any kind, so only its runs show that an event is unknown.
 * @throws ScenarioError if the fault could never strike, or a field would have no effect
 */
export function patternOf(entry: string, on: ExactTrigger, system: System): Pattern {
  const refuse = (why: string, write: string): never => {
    throw new ScenarioError(`exactly(): ${entry}: ${why}.`, `Write ${write}.`);
  };
  if (typeof on.event !== 'string' || on.event === '')
    return refuse('it names no event', "on: { event: 'fsync' }, or on: { event: 'note', name: 'saved' }");
  checkFields(`exactly(): ${entry}`, on, triggerFields);
  const { event, host: _host, nth: _nth, afterMs: _afterMs, ...chosen } = on;
  const { observations: known } = kindOf(system);
  const isNote = known?.includes('recorded') === true && (event === 'note' || event === 'recorded');
  const choices = choicesOf.get(event) ?? (isNote ? ['name'] : []);
  const [unused] = Object.entries(chosen).flatMap(([name, value]) =>
    value === undefined || choices.includes(name as Choice) ? [] : name,
  );
  if (unused !== undefined) {
    const taken = [...choices, 'host', 'nth', 'afterMs'].join(', ');
    return refuse(`the event "${event}" has no field ${unused}`, `only these beside event: ${taken}`);
  }
  if (choicesOf.has(event)) return { on: event as Pattern['on'], ...chosen };
  if (isNote) return { on: 'observation', kind: 'recorded', ...(on.name !== undefined && { type: on.name }) };
  if (known === undefined || known.includes(event)) return { on: 'observation', kind: event };
  const events = [...choicesOf.keys(), 'note'];
  const [near] = nearest(event, [...events, ...known], 1);
  // Test runners show only the message, so it has the advice.
  const meant = near === undefined ? '' : ` Did you mean "${near}"?`;
  return refuse(
    `programs have no event "${event}".${meant} A note of that name is { event: 'note', name: '${event}' }`,
    `one of the events ${events.join(', ')}`,
  );
}

/** `on note "committing"` */
export function triggerWords({ event, name, type, step, text, nth = 1 }: ExactTrigger): string {
  const which = name ?? type ?? step ?? text;
  return `on ${event}${which === undefined ? '' : ` "${which}"`}${nth > 1 ? ` number ${nth}` : ''}`;
}
