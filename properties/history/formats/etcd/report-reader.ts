/** Joins the files of the clients in a report of etcd's robustness tests into one history. */
import type { EtcdOperation } from '../../linearizability/models/etcd/requests.ts';
import { HistoryError, quoted } from '../history-error.ts';
import { JsonSplitter, type JsonElement } from '../json-splitter.ts';
import { GoStruct } from './go-struct.ts';
import { readRequest } from './read-request.ts';
import { ResponseReader } from './read-response.ts';

/** etcd's tests use the largest 64-bit integer as the time of a return that never happened. */
const never = 2 ** 63;

interface SavedOperation extends Pick<EtcdOperation, 'process' | 'op' | 'value'> {
  readonly callNs: number;
  readonly returnNs: number;
}

export class EtcdReportReader {
  readonly #responses = new ResponseReader();
  readonly #operations: SavedOperation[] = [];

  /** The number of operations so far. */
  get size(): number {
    return this.#operations.length;
  }

  /**
   * Reads the operations.json of one client.
   * @param name of the file, for messages
   * @throws HistoryError BAD_JSON, CUT_HISTORY, BAD_EVENT, TIME_GOES_BACK
   */
  read(name: string, chunks: Iterable<string>): void {
    try {
      for (const object of jsonObjects(chunks)) this.#operations.push(this.#readOperation(parse(object)));
    } catch (error) {
      throw error instanceof HistoryError ? error.of(name) : error;
    }
  }

  /**
   * The operations of all files in order of invocation. All clients of a test share one clock. Its
   * nanoseconds can be too large to be written exactly, so the history counts the distinct readings in their
   * place.
   */
  operations(): readonly EtcdOperation[] {
    const sorted = this.#operations.toSorted((a, b) => a.callNs - b.callNs);
    const readings = [...new Set(sorted.flatMap(({ callNs, returnNs }) => [callNs, returnNs]))].sort(
      (a, b) => a - b,
    );
    const positions = new Map(readings.map((ns, i) => [ns, i + 1]));
    const lastNs = readings.findLast((ns) => ns < never) ?? 0;
    return sorted.map(({ process, op, value, callNs, returnNs }, id) => ({
      id,
      process,
      op,
      invokedAt: positions.get(callNs)!,
      completedAt: value === undefined ? Infinity : positions.get(returnNs)!,
      outcome: value === undefined ? 'info' : 'ok',
      value,
      place: 0,
      invokedUs: Math.round(callNs / 1000),
      completedUs: value === undefined ? Infinity : Math.round(Math.min(returnNs, lastNs) / 1000),
    }));
  }

  /** The paths of the fields that some response had, and that the model does not know. */
  get unknownFields(): readonly string[] {
    return [...this.#responses.unknownFields];
  }

  #readOperation(saved: GoStruct): SavedOperation {
    saved.require('Input', 'Call', 'Output');
    const process = saved.integer(saved.has('ClientID') ? 'ClientID' : 'ClientId');
    const op = readRequest(saved.struct('Input'));
    const value = this.#responses.read(saved.struct('Input'), op, saved.struct('Output'));
    const callNs = saved.integer('Call');
    const returnNs = saved.integer('Return');
    // A request that took effect at some time, with any result, may have done so after all others.
    const saysNothing = returnNs >= never && value?.revision === undefined;
    if (value === undefined || saysNothing) return { process, op, value: undefined, callNs, returnNs: never };
    if (returnNs < callNs) {
      const what = `the operation has the Return ${returnNs}, which is before its Call ${callNs}`;
      throw new HistoryError(
        'TIME_GOES_BACK',
        saved.place,
        what,
        'use the file as the tests of etcd saved it',
      );
    }
    return { process, op, value, callNs, returnNs };
  }
}

/** The JSON objects that follow one another in a text, each on one line or on many. */
function* jsonObjects(chunks: Iterable<string>): Iterable<JsonElement> {
  const splitter: JsonSplitter = new JsonSplitter('{}', (c) => {
    if (c === '{') return;
    const what = `there is ${quoted(c)} in place of an operation in braces`;
    throw new HistoryError('BAD_JSON', splitter.here, what, 'use the file as the tests of etcd saved it');
  });
  for (const chunk of chunks) yield* splitter.push(chunk);
  if (splitter.open === null) return;
  // Without the rest of the file, the writes in it would seem to have come from nowhere.
  const what = 'the file ends inside this operation';
  throw new HistoryError('CUT_HISTORY', splitter.open.place, what, 'copy the report again');
}

function parse({ text, place }: JsonElement): GoStruct {
  // The ids of leases have 64 bits, and those of one member differ only in the last ones, which a number
  // would lose. The pattern cannot match inside a string, where each quote follows a backslash.
  const exact = text.replace(/"LeaseID"\s*:\s*(-?\d+)/g, (_, id) => `"LeaseID":"${id === '0' ? '' : id}"`);
  try {
    return new GoStruct(JSON.parse(exact) as object, place);
  } catch {
    const next = 'use the file as the tests of etcd saved it';
    throw new HistoryError('BAD_JSON', place, 'the operation that begins here is not valid JSON', next);
  }
}
