/** A program's use of a file counts as a request to its own host, which is answered at once. */
import type { RequestFacts } from '../../../core/observe-requests.ts';
import type { ObservationOf } from '../../../core/observe.ts';
import type { Noted } from './connections.ts';
import type { DataUse, RequestDraft } from './requests.ts';

type FileUse = Noted<ObservationOf<'dataUsed'>>;

export function fileRequest(note: FileUse, used: DataUse, host: number, order: number): RequestDraft {
  const { request: cause, key, from, after, step, observed, subprocess } = note;
  const name = nameOf(note);
  const facts: RequestFacts = {
    kind: 'file',
    name,
    shape: `${name} *`,
    effect: name === 'read' ? 'reads' : 'writes',
    syntax: 'words',
    isBlind: name === 'write' || name === 'rename',
    ...(name === 'write' && { action: 'sets' }),
  };
  return {
    id: `file ${order}`,
    cause,
    asker: host,
    ...(subprocess !== undefined && { askerSubprocess: subprocess }),
    server: host,
    place: '',
    stack: [],
    facts,
    text: from === undefined ? `${name} ${key}` : `rename ${from} to ${key}`,
    values: [],
    order,
    observed,
    answerObserved: observed,
    sent: step,
    taken: step,
    answered: step,
    heard: step,
    answer: after,
    used: [used],
    rows: [],
  };
}

function nameOf({ how, from, after }: FileUse): 'rename' | 'read' | 'remove' | 'write' | 'change' {
  if (from !== undefined) return 'rename';
  if (how === 'read') return 'read';
  if (after === null) return 'remove';
  return how === 'replaced' ? 'write' : 'change';
}
