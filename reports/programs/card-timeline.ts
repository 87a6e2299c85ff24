/**
 * Chooses the steps for a finding of a report card. The workers do nothing but use the lock, so each of their
 * requests and system calls is the lock's own, and no key has to be found out.
 */
import type { OfSubprocess } from '../../core/text/subprocess.ts';
import type { Finding } from '../../properties/finding.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { changesData } from './data.ts';
import { foldAlike, foldRepeats } from './fold.ts';
import { joinAnswers, joinToFaults } from './join.ts';
import { keysWrittenBy } from './lock-keys.ts';
import type { Line } from './log/line.ts';
import { notedIn, whenAndWho } from './log/noted.ts';
import type { Row } from './rows.ts';

/** A library may read, write and commit before its caller enters. */
const LEADING_MAX = 3;
/** With more rows, changes are folded, too. */
const ROWS_MAX = 40;

export function cardRows(
  record: RunRecord,
  log: readonly Line[],
  { evidence, card }: Finding,
): readonly Row[] {
  const cited = log.filter(({ isEvidence }) => isEvidence === true);
  const entries = cited.filter(({ at, host }) =>
    evidence.some((one) => one.at === at && one.node === host && one.observation?.kind === 'cardEntered'),
  );
  const commands = log.filter(isCommand);
  const aimedAt = card?.steps === undefined ? [] : commandBeforeFault(record, commands);
  const leading = new Set([...entries.flatMap((entry) => leadingTo(entry, commands)), ...aimedAt]);
  const fromUs = Math.min(...[...cited, ...leading].map(({ at }) => at));
  const inForce = new Set(record.faults.filter(({ toUs }) => toUs >= fromUs).map(({ seq }) => seq));
  // An earlier fault may have left something behind, such as a key that never expires.
  const before = log.findLast(({ kind, at }) => kind === 'fault' && at < fromUs);
  const lines = log.filter((line) => {
    if (line.kind === 'fault') return line === before || line.at >= fromUs || inForce.has(line.seq);
    const isOfLock = isCommand(line) || line.kind === 'answer' || line.kind === 'expiry';
    return line.isEvidence === true || (line.at >= fromUs && isOfLock);
  });
  const isPinned = (line: Line): boolean => line.isEvidence === true || leading.has(line);
  const isKept = (line: Line): boolean => isPinned(line) || changes(line);
  const joined = joinAnswers(joinToFaults(lines), isPinned, true);
  const rows = foldAlike(foldRepeats(joined, isKept, true), isKept);
  return rows.length <= ROWS_MAX ? rows : foldAlike(rows, isPinned);
}

/** The requests of kind `file` are reads and writes of whole files, which the system calls show, too. */
function isCommand({ kind, request, isRoutine, fileCall }: Line): boolean {
  return (
    fileCall !== undefined || (kind === 'request' && isRoutine !== true && request?.facts.kind !== 'file')
  );
}

function changes({ request, fileCall }: Line): boolean {
  if (request === undefined) return fileCall?.changes ?? false;
  // A refused `SET NX` is a write by its command, but it leaves its key as it was.
  return changesData(request) && (request.used.length === 0 || keysWrittenBy(request).length > 0);
}

/** The step of a script's victim after which its fault has begun, as the headline names it. */
function commandBeforeFault(record: RunRecord, commands: readonly Line[]): readonly Line[] {
  const moment = notedIn(record, 'cardMoment').at(-1);
  if (moment === undefined) return [];
  const { seq, host } = whenAndWho(record, moment);
  const own = commands.filter((one) => isBy(one, host, (moment as OfSubprocess).subprocess));
  // A request that has left reaches its server only after the fault has begun.
  const command =
    moment.what === 'sends' ? own.find((one) => one.seq > seq) : own.findLast((one) => one.seq <= seq);
  return command === undefined ? [] : [command];
}

function isBy(
  { request, host, subprocess }: Line,
  asker: number | null,
  process: string | undefined,
): boolean {
  return (request?.asker ?? host) === asker && (request?.askerSubprocess ?? subprocess) === process;
}

/** The commands of the try that let a caller in. An earlier try begins where a command comes again. */
function leadingTo(entry: Line, commands: readonly Line[]): readonly Line[] {
  const own = commands.filter((one) => one.seq <= entry.seq && isBy(one, entry.host, entry.subprocess));
  const last = own.slice(-LEADING_MAX);
  const work = (last.findLast(changes) ?? last.at(-1))?.strand?.key;
  const isRepeated = (one: Line, i: number): boolean =>
    last.slice(i + 1).some(({ shape }) => shape === one.shape);
  const ofTry = last.slice(last.findLastIndex(isRepeated) + 1).filter(({ strand }) => strand?.key === work);
  // A fault may have come between the grant and those commands.
  const ofCall = own.filter((one) => work !== undefined && one.strand?.key === work && changes(one));
  return [...ofCall.slice(-LEADING_MAX), ...ofTry];
}
