/** Puts the log of a recorded run together from its sources. */
import type { Finding } from '../../../properties/finding.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import { requestsOf, wholeText } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { type ConflictStep, conflictOf, stepsOfEvidence } from '../../timeline/conflict.ts';
import { askingLinesOf } from './asking-lines.ts';
import { connectionEntries } from './connections.ts';
import { detailEntries } from './details.ts';
import { errorEntries } from './errors.ts';
import { faultEntries } from './faults.ts';
import { fileCallEntries } from './file-calls.ts';
import { fileEntries, lossEntries, powerCutNotes } from './files.ts';
import { inOrderOfRun, loopMin, timeless, type Draft, type Line, type Strand } from './line.ts';
import { notesOf } from './notes.ts';
import { withTellingLines } from './package-lines.ts';
import { processesOf } from './processes.ts';
import { programEntries } from './programs.ts';
import { raftEntries } from './raft-messages.ts';
import { responderEntries } from './raft-responder.ts';
import { recordedEntries } from './recorded.ts';
import { requestEntries } from './requests.ts';
import { strandsOf } from './strands.ts';
import { trafficEntries } from './traffic.ts';
import { withWrites } from './writes.ts';
import { breachOf } from '../../../properties/finding.ts';

/**
 * All lines, in the order of the run.
 * @param finding the log ends with it; null if the run held
 */
export function logOf(record: RunRecord, finding: Finding | null): readonly Line[] {
  const requests = requestsOf(record);
  const strandOf = strandsOf(record, requests);
  const { notes, stale } = notesOf(requests, ({ cause }) => strandOf(cause)?.key ?? cause);
  const entries: readonly Draft[] = [
    ...faultEntries(record),
    ...programEntries(record),
    ...withWrites(
      record,
      requestEntries(
        record,
        withTellingLines(requests),
        new Map([...notes, ...powerCutNotes(record, requests)]),
      ),
    ),
    ...connectionEntries(record),
    ...trafficEntries(record),
    ...errorEntries(record),
    ...fileEntries(record),
    ...fileCallEntries(record),
    ...lossEntries(record),
    ...detailEntries(record),
    ...recordedEntries(record),
    ...raftEntries(record, breachOf(finding)?.number),
    ...responderEntries(record, finding),
  ];
  const polls = pollsIn(requests);
  const processesIn = processesOf(record);
  const counts = new Map<string, number>();
  return (finding === null ? entries : withEvidence(record, entries, finding))
    .toSorted(inOrderOfRun)
    .map((entry) => {
      const strand = entry.cause === undefined ? null : strandOf(entry.cause);
      const name = nameOf(record, entry, strand, polls);
      counts.set(name, (counts.get(name) ?? 0) + 1);
      const isStaleWrite = entry.request !== undefined && stale.has(entry.request.id);
      const { within: _within, ...rest } = entry;
      return {
        ...rest,
        // Ids and shapes keep the innermost line, because what counts as plumbing differs between runs.
        ...askingLinesOf(record, finding, entry),
        ...(isStaleWrite && { isStaleWrite }),
        ...processesIn(entry),
        strand,
        shape: shapeOf(record, entry),
        id: `${name}|${counts.get(name)}`,
      };
    });
}

/** Replicas count as one, because other delays may send a request to another one. */
function serviceOf(record: RunRecord, host: number | null): string {
  return host === null ? '' : hostName(host, record).replace(/-\d+$/, '');
}

function withoutNumbers(text: string): string {
  return text.replaceAll(/\d+/g, '#');
}

function shapeOf(record: RunRecord, { kind, host, place, within, text, request, isBad }: Draft): string {
  const what =
    request === undefined
      ? withoutNumbers(kind === 'call' || kind === 'result' ? text.replace(/\(.*/s, '') : text)
      : request.facts.kind === 'http' && place !== undefined
        ? request.text.split(' ', 1)[0]
        : skeletonOf(request);
  const line = kind === 'timer' ? (within ?? place) : place;
  return [kind, serviceOf(record, host), line, what, request?.status, isBad === true].join('|');
}

function askedIn(request: Request): string {
  return `${request.asker} ${timeless({ text: wholeText(request) })}`;
}

/** Requests that come again and again. */
function pollsIn(requests: readonly Request[]): ReadonlySet<string> {
  const counts = new Map<string, number>();
  for (const asked of requests.map(askedIn)) counts.set(asked, (counts.get(asked) ?? 0) + 1);
  return new Set([...counts].flatMap(([asked, count]) => (count >= loopMin ? [asked] : [])));
}

/**
 * In a strand, a request is the same whatever its values. In a loop, the answer tells one round from the
 * others, whose number depends on the timing.
 */
function nameOf(record: RunRecord, entry: Draft, strand: Strand | null, polls: ReadonlySet<string>): string {
  const { kind, host, place, request, fault } = entry;
  if (fault !== undefined) return `fault ${fault.episode}`;
  if (strand === null) {
    const words = request === undefined || polls.has(askedIn(request)) ? timeless(entry) : askedIn(request);
    return [kind, host, place, words].join('|');
  }
  const what = request === undefined ? withoutNumbers(timeless(entry)) : skeletonOf(request);
  const isEnd = kind === 'result' || kind === 'check';
  return [strand.key, kind, serviceOf(record, host), place, isEnd ? '' : what].join('|');
}

/** A request without its values, which a race may change: even its key. */
function skeletonOf({ facts, text }: Request): string {
  if (facts.kind === 'command') return facts.name;
  return withoutNumbers(facts.kind === 'statement' ? facts.shape : text.split(' ', 2).join(' '));
}

/**
 * Marks the entries that the finding cites, adds those that the log lacks, and drops what comes after them.
 */
function withEvidence(record: RunRecord, entries: readonly Draft[], finding: Finding): readonly Draft[] {
  const { steps, observations } = record;
  const conflict = conflictOf(record, finding);
  const entryOf = ({ step, observation }: ConflictStep): Draft | undefined => {
    const order = observations.findLastIndex((one) => one.observation === observation);
    const id = (observation as { request?: unknown } | null)?.request;
    if (order < 0) return undefined;
    return entries.find((one) => one.order === order || (id !== undefined && isUseBy(one, id, step)));
  };
  const cited = new Set(stepsOfEvidence(record, finding).map(entryOf));
  const added = conflict
    .filter((one) => entryOf(one) === undefined)
    .map(({ step, evidence, observation }): Draft => {
      const [seq, host] = [steps.seq[step]!, steps.host[step]!];
      const text = evidence?.text ?? `was found wrong: ${finding.message}`;
      const at = evidence?.at ?? finding.at;
      const { subprocess } = (observation ?? {}) as { readonly subprocess?: string };
      const line = { seq, at, order: Number.MAX_SAFE_INTEGER, host, text, ...(subprocess && { subprocess }) };
      // No other line says what a replica of a group has done.
      return { kind: observation?.kind === 'inGroup' ? 'note' : 'check', ...line, isEvidence: true };
    });
  const last = conflict.at(-1);
  const lastSeq = last?.evidence == null || finding.lastsToEnd === true ? finding.seq : steps.seq[last.step]!;
  // A program that ends with an error says the same as the finding.
  const isRepeated = ({ kind, seq, host, isUncaught }: Draft): boolean =>
    added.some((one) => one.seq === seq && one.host === host) && (kind === 'host' || isUncaught === true);
  return [
    ...entries
      .filter((one) => cited.has(one) || (one.seq <= lastSeq && !isRepeated(one)))
      .map((one) => (cited.has(one) ? { ...one, isEvidence: true } : one)),
    ...added,
  ];
}

/** A use of a file names the request for which the program worked. */
function isUseBy({ request }: Draft, id: unknown, step: number): boolean {
  if (request?.facts.kind === 'file') return request.cause === id && request.taken === step;
  return request?.facts.kind !== 'http' && request?.id === id;
}
