/**
 * Writes a history of a key–value store in Porcupine's text format (the lines of its `test_data/kv`, which
 * its tests read by regular expressions): `{:process 0, :type :invoke, :f :put, :key "1", :value "x"}`. The
 * format cannot express failed operations, which had no effect and are left out. Operations of unknown result
 * stay open and block their process for ever. Porcupine assumes that a get without an answer found the empty
 * string, so such gets are left out, too. Strings are escaped as in EDN. Porcupine does not decode them,
 * which changes no verdict.
 */
import type { Operation } from '../history.ts';
import { eventsInOrder } from './event-order.ts';
import { HistoryError } from './history-error.ts';
import type { NamedOp } from './meaning.ts';

/**
 * The lines without line ends.
 * @throws HistoryError NOT_WRITABLE for anything except get, put and append of strings
 */
export function* porcupineLines(operations: readonly Operation[]): Iterable<string> {
  const happened = operations.filter(
    (o) => o.outcome === 'ok' || (o.outcome === 'info' && fields(o).f !== 'get'),
  );
  for (const { type, process, operation } of eventsInOrder(happened, { hasInfo: false, leastProcess: 0 })) {
    const { f, key, value } = fields(operation);
    const reported = f !== 'get' ? value : type === 'ok' ? operation.value : undefined;
    const text = reported === undefined ? 'nil' : JSON.stringify(reported);
    yield `{:process ${process}, :type :${type}, :f :${f}, :key ${JSON.stringify(key)}, :value ${text}}`;
  }
}

function fields({ id, op, outcome, value: answer }: Operation): NamedOp {
  const named = (op ?? {}) as NamedOp;
  const { f, key, value } = named;
  const writes = (f === 'put' || f === 'append') && typeof value === 'string';
  const reads = f === 'get' && value === undefined && (outcome !== 'ok' || typeof answer === 'string');
  if (typeof key === 'string' && (writes || reads)) return named;
  throw new HistoryError(
    'NOT_WRITABLE',
    null,
    `Porcupine's text has only get, put and append of strings, with a string as key; it cannot hold operation ${id}, ${JSON.stringify(op)} → ${JSON.stringify(answer) ?? 'unknown'}`,
    'write jepsen-edn or json-lines',
  );
}
