/**
 * Builds the timeline for a finding of a report card, which tests a user's lock under faults. From the log of
 * the whole run, it picks the few lines that explain the finding: those that the checker cites as evidence,
 * the commands that gave each holder the lock, and the faults and commands since then.
 *
 * A *command* is a request to a server, a message to or from the user's own server, or a call of the file
 * system. The processes under test do nothing but use the lock, so every command is relevant, and we need not
 * work out which keys belong to the lock. A `Row` is an entry of the timeline here, not a row of the card.
 */
import type { OfSubprocess } from '../../../core/text/subprocess.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { changesData } from '../data.ts';
import { foldAlike, foldRepeats } from '../fold.ts';
import { joinAnswers, joinToFaults } from '../join.ts';
import { keysWrittenBy } from '../lock-keys.ts';
import type { Line } from '../log/line.ts';
import { notedIn, whenAndWho } from '../log/noted.ts';
import type { Row } from '../rows.ts';
import { detailOf } from '../../../properties/finding.ts';

/** How many commands are shown before a caller enters the lock. A library may read, write and commit. */
const LEADING_MAX = 3;
/** Repeated reads are always folded into a summary. Above this many rows, similar writes are folded, too. */
const ROWS_MAX = 40;

/** Returns the rows of the timeline. The evidence and the commands that led to it are never folded. */
export function cardRows(record: RunRecord, log: readonly Line[], finding: Finding): readonly Row[] {
  const { evidence } = finding;
  const card = detailOf(finding, 'card')?.card;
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
  return (rows.length <= ROWS_MAX ? rows : foldAlike(rows, isPinned)).map(withSpaces);
}

/** The terminal cuts a word that is longer than its line, and any field of a message may matter. */
function withSpaces(row: Row): Row {
  const spaced = (text: string): string => text.replaceAll(/,(?="\w+":)/g, ', ');
  const { kind, text, arrow } = row;
  if (kind !== 'data') return row;
  return { ...row, text: spaced(text), ...(arrow && { arrow: { ...arrow, text: spaced(arrow.text) } }) };
}

/**
 * Whether the line is a command of the library. It leaves out what a driver sends for itself, such as a
 * handshake, and the requests of kind `file`, which would repeat the system calls that read or write a file.
 */
function isCommand({ kind, request, isRoutine, fileCall }: Line): boolean {
  const isSent = kind === 'data' || (kind === 'request' && request?.facts.kind !== 'file');
  return fileCall !== undefined || (isSent && isRoutine !== true);
}

/** Whether the command has changed data on a server or in a file. */
function changes({ request, fileCall }: Line): boolean {
  if (request === undefined) return fileCall?.changes ?? false;
  // A refused `SET NX` is a write by its command, but it leaves its key as it was.
  return changesData(request) && (request.used.length === 0 || keysWrittenBy(request).length > 0);
}

/**
 * A scripted run injects its fault at a chosen step of one worker process, and the finding says so: "caller 1
 * was paused between GET and DEL". Returns that worker's command at this step, so that the timeline shows it.
 * The step is the run's last `cardMoment`, because none is emitted once the fault has begun.
 */
function commandBeforeFault(record: RunRecord, commands: readonly Line[]): readonly Line[] {
  const moment = notedIn(record, 'cardMoment').at(-1);
  if (moment === undefined) return [];
  const { seq, host } = whenAndWho(record, moment);
  const own = commands.filter((one) => isBy(one, host, (moment as OfSubprocess).subprocess));
  // The log has a request when it arrives, which is after the moment at which it was sent.
  const command =
    moment.what === 'sends' ? own.find((one) => one.seq > seq) : own.findLast((one) => one.seq <= seq);
  return command === undefined ? [] : [command];
}

/** Whether this process of this host has issued the command. */
function isBy(
  { request, host, subprocess }: Line,
  asker: number | null,
  process: string | undefined,
): boolean {
  return (request?.asker ?? host) === asker && (request?.askerSubprocess ?? subprocess) === process;
}

/**
 * Returns the commands by which a caller got the lock. A library that polls repeats its commands, so of GET,
 * SET, GET, SET, only the last two belong to the successful attempt. A `strand` is a causal chain, which
 * tells the commands of this call from those of other calls in the same process.
 * @param entry the line at which the caller entered the lock
 */
function leadingTo(entry: Line, commands: readonly Line[]): readonly Line[] {
  const own = commands.filter((one) => one.seq <= entry.seq && isBy(one, entry.host, entry.subprocess));
  const last = own.slice(-LEADING_MAX);
  const work = (last.findLast(changes) ?? last.at(-1))?.strand?.key;
  const isRepeated = (one: Line, i: number): boolean =>
    last.slice(i + 1).some(({ shape }) => shape === one.shape);
  const ofTry = last.slice(last.findLastIndex(isRepeated) + 1).filter(({ strand }) => strand?.key === work);
  // The write that took the lock may be older than that attempt, if a fault came in between. So the last
  // writes of the same call are shown as well.
  const ofCall = own.filter((one) => work !== undefined && one.strand?.key === work && changes(one));
  return [...ofCall.slice(-LEADING_MAX), ...ofTry];
}
