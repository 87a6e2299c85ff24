/** The facts of notes. A note that a user's own code has written may have none. */
import type { RequestFacts, ResultFacts } from '../../../core/observe-requests.ts';
import type { ObservationOf } from '../../../core/observe.ts';
import { describeHttp } from '../../../core/text/shapes.ts';

export function factsOfRequest({ facts, protocol, text }: ObservationOf<'requestTaken'>): RequestFacts {
  if (facts !== undefined) return facts;
  if (protocol === 'http') return describeHttp(text);
  const name = text.split(' ', 1)[0]!;
  return { kind: 'command', name, shape: name, effect: 'reads', syntax: 'words' };
}

export function factsOfResult({ facts, done }: ObservationOf<'statementRan'>): ResultFacts {
  const status = done === '' ? 'failed' : 'done';
  return facts ?? { status, hasChanged: false, isEmpty: false, isQuery: false, stops: 0, writes: [] };
}
