/**
 * Writes a history in Jepsen's EDN. Operations that Jepsen's own checkers know are written in their form
 * (`:value` and its copy, and `[key value]` if every operation has a key). Anything else is added, the
 * operation as `:op`, the answer as `:answer`. To find out whether that is needed, the writer reads its own
 * output.
 */
import type { Operation } from '../../history.ts';
import { ednHeader } from './edn-header.ts';
import { ednOf } from './edn-values.ts';
import { eventsInOrder, type OrderedEvent } from '../event-order.ts';
import { alsoKnown, type HistoryWriteOptions, type SaidEvent } from '../history-event.ts';
import { answerOf, camelCase, completedBy, kebabCase, opOf, type NamedOp } from '../meaning.ts';
import { isSamePlain } from '../../linearizability/same-plain.ts';
import { bare } from '../value-shape.ts';

/** The written form of an invocation. */
interface Written {
  readonly f: string;
  readonly value: unknown;
  /** Whether `f` and `value` are enough. */
  readonly whole: boolean;
}

/** The lines without line ends. @throws HistoryError NOT_WRITABLE */
export function* ednLines(
  operations: readonly Operation[],
  { model, initial }: HistoryWriteOptions,
): Iterable<string> {
  const keyed = operations.every(
    (o) => (o.op as NamedOp | null)?.key !== undefined && written(o.op, true).whole,
  );
  yield ednHeader({ model: model ?? null, keyed, initial: initial ?? null });
  let index = 0;
  for (const event of eventsInOrder(operations, { hasInfo: true, leastProcess: 0 })) {
    yield line(event, index, keyed);
    index += 1;
  }
}

function line({ type, process, operation, us }: OrderedEvent, index: number, keyed: boolean): string {
  const { op } = operation;
  const asked = written(op, keyed);
  // Jepsen's checkers assume that a cas that ended `ok` took effect.
  const isVain = type === 'ok' && asked.whole && asked.f === 'cas' && operation.value === false;
  const fields = [`:process ${process}`, `:type :${isVain ? 'fail' : type}`, `:f :${asked.f}`];
  if (type === 'ok' && !isVain) fields.push(...answer(operation, asked, keyed));
  else {
    fields.push(`:value ${ednOf(asked.value)}`);
    if (type === 'fail' && asked.f === 'cas') fields.push(':error :no-effect');
    if (type === 'invoke') fields.push(...beside(operation, asked));
  }
  // Jepsen's times are nanoseconds.
  if (us !== undefined) fields.push(`:time ${Math.round(us * 1000)}`);
  fields.push(`:index ${index}`);
  return `{${fields.join(', ')}}`;
}

/** The parts of an invocation that `f` and `value` do not contain. */
function beside(operation: Operation, asked: Written): readonly string[] {
  const known = alsoKnown.flatMap((name) => {
    const value = operation[name];
    return value === undefined || (name === 'place' && value === 0) ? [] : [[name, value] as const];
  });
  return [
    ...(asked.whole ? [] : [`:op ${ednOf(operation.op)}`]),
    ...(known.length === 0 ? [] : [`:also ${ednOf(Object.fromEntries(known))}`]),
  ];
}

function written(op: unknown, keyed: boolean): Written {
  const { f, key, value, from, to } = (op ?? {}) as NamedOp;
  const name =
    typeof f === 'string' && /^[a-z][\w*!?<>=-]*$/i.test(f) && camelCase(kebabCase(f)) === f ? f : null;
  if (name === null) return { f: 'op', value: null, whole: false };
  const plain = f === 'cas' ? [from ?? null, to ?? null] : (value ?? null);
  const reported = keyed ? [key, plain] : plain;
  const said = { ...anEvent, type: 'invoke', f: name, value: reported } as const;
  const whole = isSamePlain(opOf(said, { ...bare, keyed }), op);
  return { f: kebabCase(name), value: whole ? reported : null, whole };
}

/**
 * The copy of the request or the answer, if it reads back as the answer. Otherwise the answer as `:answer`.
 */
function answer({ op, value }: Operation, asked: Written, keyed: boolean): readonly string[] {
  const wraps = keyed && asked.whole;
  if (value === undefined) return [];
  const wrapped = wraps ? [(op as NamedOp).key, value] : value;
  for (const reported of [asked.value, wrapped]) {
    const said = { ...anEvent, type: 'ok', f: asked.f, value: reported } as const;
    const shape = { ...bare, keyed: wraps };
    // Jepsen's checkers would take such a response for the argument.
    const invoked = { ...said, f: camelCase(asked.f), value: asked.value };
    if (asked.whole && completedBy(said, invoked, shape) !== null) continue;
    if (isSamePlain(answerOf({ op, value: asked.value, shape }, said), value))
      return [`:value ${ednOf(reported)}`];
  }
  return [`:value ${ednOf(asked.value)}`, `:answer ${ednOf(value)}`];
}

const anEvent: Pick<SaidEvent, 'process' | 'place'> = {
  process: 0,
  place: { line: 1, column: 1 },
};
