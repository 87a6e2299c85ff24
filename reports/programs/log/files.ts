/** Whether the changes of files were durable: truncations, fsyncs, and what a power cut has changed. */
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { fileLossWords } from '../../words/file-loss-words.ts';
import { formatObservation, oneLine, shortValue } from '../../words/observation-words.ts';
import type { Entry } from './entry.ts';
import { notedIn, whenAndWho, whyAndWhere } from './noted.ts';

export function fileEntries(record: RunRecord): readonly Entry[] {
  return [...notedIn(record, 'fileEmptied'), ...notedIn(record, 'fileSynced')].map((noted) => ({
    kind: 'data',
    ...whenAndWho(record, noted),
    ...whyAndWhere(noted),
    text: formatObservation(noted, record),
    files: [noted.path],
  }));
}

/** Leaves out the built-in servers, whose files no step names. */
export function lossEntries(record: RunRecord): readonly Entry[] {
  const { host: hosts } = record.steps;
  const uses = (['fileWritten', 'fileEmptied', 'fileSynced'] as const).flatMap((kind) =>
    notedIn(record, kind),
  );
  const writers = new Set(uses.map(({ step }) => hosts[step]));
  return notedIn(record, 'filesLost').flatMap((noted): readonly Entry[] => {
    const peer = hosts[noted.step];
    if (peer === undefined || !writers.has(peer)) return [];
    const where = writers.size > 1 ? `on ${hostName(peer, record)}, ` : '';
    const text = where + oneLine(fileLossWords(noted.losses));
    const files = noted.losses.map(({ path }) => path);
    return [{ kind: 'fault', ...whenAndWho(record, noted), host: null, peer, text, files }];
  });
}

/** @returns by request: a sentence for each read that finds a file changed after a power cut */
export function powerCutNotes(record: RunRecord, requests: readonly Request[]): ReadonlyMap<string, string> {
  const notes = new Map<string, string>();
  const cuts = notedIn(record, 'crashed').filter(({ power }) => power);
  const syncs = notedIn(record, 'fileSynced');
  const latest = new Map<string, Request>();
  for (const use of requests.filter(({ facts }) => facts.kind === 'file')) {
    const file = `${use.server} ${use.used[0]!.key}`;
    const last = latest.get(file);
    latest.set(file, use);
    if (last === undefined || use.facts.effect !== 'reads' || last.answer === use.answer) continue;
    const isOnHost = ({ step }: { readonly step: number }): boolean => record.steps.host[step] === use.server;
    const cut = cuts.find((one) => isOnHost(one) && one.step > last.taken && one.step <= use.taken);
    if (cut === undefined) continue;
    const held = last.answer === null ? 'it was removed' : `it held ${shortValue(last.answer)}`;
    const hasSynced = syncs.some((one) => isOnHost(one) && one.step <= cut.step);
    notes.set(
      use.id,
      `Before the power cut ${held}${hasSynced ? '' : ', and the host had finished no fsync'}`,
    );
  }
  return notes;
}
