/** Short names in place of drawn ones: keys, locks and barriers a, b, c …, written values 1, 2, 3 … */
import { madeAt } from '../../../properties/map-entries.ts';
import type { ScenarioPlan } from '../author/scenario.ts';

/** Fields of an operation that name an object that clients share. */
const names = ['key', 'lock', 'barrier', 'name'];

/**
 * The same operations with short names and small values. Equal ones stay equal. A prefix such as `lww:`
 * decides how a key works, so it stays.
 */
export function plainerNames(plan: ScenarioPlan): ScenarioPlan {
  const short = new Map<unknown, string>();
  const small = new Map<unknown, number>();
  const nameOf = (name: string): string => {
    const prefix = name.slice(0, name.indexOf(':') + 1);
    return madeAt(short, name, () => `${prefix}${shortName(short.size)}`);
  };
  const valueOf = (value: unknown): number => madeAt(small, value, () => small.size + 1);
  return mapped(plan, (field, value) => {
    if (names.includes(field) && typeof value === 'string') return nameOf(value);
    return field === 'value' && typeof value === 'number' ? valueOf(value) : value;
  });
}

/** All operations on one object. */
export function oneName(plan: ScenarioPlan): ScenarioPlan {
  return mapped(plan, (field, value) => (names.includes(field) && typeof value === 'string' ? 'a' : value));
}

function shortName(position: number): string {
  const letter = String.fromCodePoint(97 + (position % 26));
  return position < 26 ? letter : `${letter}${Math.floor(position / 26)}`;
}

function mapped(plan: ScenarioPlan, change: (field: string, value: unknown) => unknown): ScenarioPlan {
  const clients = plan.clients.map((client) => ({
    ...client,
    operations: client.operations.map((planned) => ({
      ...planned,
      op: changed(planned.op, change),
      ...(planned.ifHeld !== undefined && { ifHeld: String(change('lock', planned.ifHeld)) }),
    })),
  }));
  return { ...plan, clients };
}

function changed(op: unknown, change: (field: string, value: unknown) => unknown): unknown {
  if (typeof op !== 'object' || op === null || Array.isArray(op)) return op;
  return Object.fromEntries(
    Object.entries(op).map(([field, value]: [string, unknown]) => [
      field,
      typeof value === 'object' ? changed(value, change) : change(field, value),
    ]),
  );
}
