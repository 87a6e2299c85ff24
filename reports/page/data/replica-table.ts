/**
 * The states of a user's protocol for its page. If they are too large, the page keeps those at its stops,
 * and those of as many events around the violation as fit.
 */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { conditionField, cutMark, type ReplicaChanges, type ReplicaTable } from '../run-page.ts';
import { fieldChanges, type FieldChange } from './field-changes.ts';
import { Places } from './places.ts';

export interface ReplicaFocus {
  /** By event of the page, its step in the record. */
  readonly steps: readonly number[];
  /** The events of the timeline and of the causal slice. */
  readonly stops: readonly number[];
  /** The event at which the page opens. */
  readonly centre: number;
}

export interface ReplicaLimits {
  readonly fields: number;
  /** Characters of the whole table, before it is deflated. */
  readonly characters: number;
}

const usualLimits: ReplicaLimits = { fields: 40, characters: 2_000_000 };
/** What a row of `changes` counts as, beside its value. */
const rowCharacters = 8;
/** Values are cut to a length between these two. */
const valueMax = 65_536;
const valueMin = 64;
/** The kept events extend less far after the violation than before it, because its causes matter more. */
const afterPart = 0.25;

/** How much of a run a table has. */
interface Extent {
  /** The number of events before the centre. */
  readonly radius: number;
  readonly valueLength: number;
}

interface CellChange extends Omit<FieldChange, 'name'> {
  readonly field: number;
  /** One number for host and field. */
  readonly cell: number;
}

export function replicaTable(record: RunRecord, focus: ReplicaFocus, limits = usualLimits): ReplicaTable {
  const all = fieldChanges(record);
  const names = [...new Set(all.flatMap(({ name }) => name ?? []))];
  const fields = chosenFields(names, all, focus, limits.fields);
  const changes = all
    .filter(({ name }) => name === null || fields.includes(name))
    .map(({ step, host, name, text }): CellChange => {
      const field = name === null ? conditionField : fields.indexOf(name);
      return { step, host, field, text, cell: field * record.hosts + host };
    });
  const { from, to } = record.stateSpan ?? { from: 0, to: Infinity };
  const isRecorded = (event: number): boolean => focus.steps[event]! >= from && focus.steps[event]! <= to;
  let extent: Extent = { radius: focus.steps.length / afterPart, valueLength: valueMax };
  for (;;) {
    const known = knownEvents(focus, extent.radius).map((one, event) => (isRecorded(event) ? one : 0));
    const room = extent.valueLength > valueMin ? limits.characters : Infinity;
    const rows = rowsOf(changes, { steps: focus.steps, known, valueLength: extent.valueLength, room });
    if (rows !== null) return { fields, fieldsLeftOut: names.length - fields.length, known, ...rows };
    extent = halved(extent);
  }
}

/** Events go first, because a value that is cut cannot show which of its parts has changed. */
function halved({ radius, valueLength }: Extent): Extent {
  return radius > 0
    ? { radius: Math.floor(radius / 2), valueLength }
    : { radius, valueLength: valueLength / 2 };
}

/** Prefers the fields that the last stops have changed, and keeps the order of `names`. */
function chosenFields(
  names: readonly string[],
  changes: readonly FieldChange[],
  { steps, stops }: ReplicaFocus,
  max: number,
): string[] {
  const stopSteps = new Set(stops.map((event) => steps[event]));
  const preferred = changes.flatMap(({ step, name }) => (stopSteps.has(step) ? (name ?? []) : [])).reverse();
  const chosen = new Set([...new Set([...preferred, ...names])].slice(0, max));
  return names.filter((name) => chosen.has(name));
}

function knownEvents({ steps, stops, centre }: ReplicaFocus, radius: number): (0 | 1)[] {
  const known = steps.map((_, event) =>
    event >= centre - radius && event <= centre + radius * afterPart ? 1 : 0,
  );
  for (const event of stops) known[event] = 1;
  return known;
}

interface RowPlan extends Pick<ReplicaTable, 'known'>, Pick<ReplicaFocus, 'steps'> {
  readonly valueLength: number;
  readonly room: number;
}

/** Null if they need more characters than there is room for. */
function rowsOf(
  changes: readonly CellChange[],
  { steps, known, valueLength, room }: RowPlan,
): Pick<ReplicaTable, 'changes' | 'values'> | null {
  const values = new Places();
  const rows: { [Column in keyof ReplicaChanges]: ReplicaChanges[Column][number][] } = {
    event: [],
    isEarlier: [],
    host: [],
    field: [],
    value: [],
  };
  let characters = 0;
  for (const [event, { step, host, field, text }] of changesByEvent(changes, steps, known)) {
    const value = text.length > valueLength ? text.slice(0, valueLength) + cutMark : text;
    const count = values.names.length;
    rows.event.push(event);
    rows.isEarlier.push(step === steps[event] ? 0 : 1);
    rows.host.push(host);
    rows.field.push(field);
    rows.value.push(values.of(value));
    characters += rowCharacters + (values.names.length > count ? value.length : 0);
    if (characters > room) return null;
  }
  return { changes: rows, values: values.names };
}

/** For each known event: the last change of each field since the known event before it, and then its own. */
function* changesByEvent(
  changes: readonly CellChange[],
  steps: readonly number[],
  known: readonly (0 | 1)[],
): Iterable<readonly [event: number, change: CellChange]> {
  let next = 0;
  for (const [event, step] of steps.entries()) {
    if (known[event] === 0) continue;
    const earlier = new Map<number, CellChange>();
    for (; (changes[next]?.step ?? Infinity) < step; next += 1)
      earlier.set(changes[next]!.cell, changes[next]!);
    for (const change of earlier.values()) yield [event, change];
    for (; changes[next]?.step === step; next += 1) yield [event, changes[next]!];
  }
}
