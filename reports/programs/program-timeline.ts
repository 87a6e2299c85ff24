/**
 * The timeline of a violation in a run of programs. A small run is shown whole: only repeats are folded. Of a
 * long run, the timeline shows the failing call or value and the faults that touched it. Neither claims a
 * cause: only an experiment can mark a step as the one that decides.
 */
import { isOfCard } from '../../properties/programs/data/card.ts';
import { citesRaftMessages, type Finding, detailOf } from '../../properties/finding.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import {
  keyStepsMax,
  lockStepsMax,
  programStepsMax,
  raftKeyStepsMax,
  timelineStepsMax,
  type Timeline,
} from '../timeline/step.ts';
import { untilEnd } from './aftermath.ts';
import { cardRows } from './card/timeline.ts';
import { keySteps, mostTelling, type Interest } from './choose.ts';
import { sharesData } from './data.ts';
import { callsIn, focusOf, isTouched, lingersUs, makesLate, someRequests, type Focus } from './focus.ts';
import { foldAlike, foldCalls, foldCheck, foldRepeats } from './fold.ts';
import { joinAnswers, joinCalls, joinToFaults, withoutEchoes } from './join.ts';
import { landmarksOf } from './landmarks.ts';
import { foldLockWrites, lockWritesOf } from './lock-writes.ts';
import { inOrderOfRun, timeless, type Line } from './log/line.ts';
import { silencesMet } from './log/network-faults.ts';
import { withNewLines } from './log/package-lines.ts';
import { mistakeIn } from './mistake.ts';
import { isOfRaft } from './protocol-notes.ts';
import { requiredLines } from './required-lines.ts';
import type { IsPinned, Row } from './rows.ts';
import { lettersFor, stepOf, type Letters } from './steps.ts';
import { stuckEditRows } from './sync/stuck-edit-timeline.ts';

/** A run with more calls or faults than this is long. */
const callsMax = 12;
const faultsMax = 4;

/** The results of experiments, by the ids of lines. */
export interface Findings {
  /** The lines that the condition names. */
  readonly named: readonly string[];
  readonly decides: string | null;
  /** The log of the nearest run that holds. */
  readonly holding: readonly Line[] | null;
  /** Steps that only further runs could find: where a promise that never settles was made and dropped. */
  readonly added?: readonly Line[];
  /** The sentences about what still waits. They name lines of code. */
  readonly pending?: readonly string[];
}

export interface ProgramTimeline {
  readonly timeline: Timeline;
  readonly letters: Letters;
  /** The number of each step, by the id of its line. */
  readonly numbers: ReadonlyMap<string, number>;
}

export function programTimeline(
  record: RunRecord,
  all: readonly Line[],
  finding: Finding,
  findings: Findings | null = null,
): ProgramTimeline {
  const required = requiredLines(record, all, finding);
  if (isOfCard(finding)) return wholeTimeline(cardRows(record, all, finding), required);
  if (detailOf(finding, 'sync')?.stuck !== undefined)
    return wholeTimeline(stuckEditRows(record, all, finding, findings?.decides), required, findings?.decides);
  const { log, aftermath } = untilEnd(
    finding.subject === undefined ? all : ofTrial(all, finding),
    finding,
    findings?.named,
  );
  const focus = focusOf(record, log, finding);
  const isCited: IsPinned = ({ id, isEvidence, isResponder }) =>
    (isEvidence ?? isResponder) === true || findings?.named.includes(id) === true;
  const lockWrites = new Set(lockWritesOf(record, log, finding));
  const lockRows = new Set(foldLockWrites([...lockWrites], isCited));
  const lockIds = new Set([...lockRows].map(({ id }) => id));
  const isPinned: IsPinned = (line) => isCited(line) || lockIds.has(line.id) || aftermath.has(line.id);
  const isSmall =
    callsIn(log).length <= (findings === null ? callsMax : 3 * callsMax) && record.faults.length <= faultsMax;
  const landmarks = landmarksOf(log, finding);
  const isLandmark: IsPinned = ({ id }) => landmarks.crashes.has(id) || landmarks.near.has(id);
  const isRequired = among(required);
  const needed = log.filter((line) => isCited(line) || isLandmark(line)).length + faultsMax;
  const room = log.some(isLandmark) ? Math.max(timelineStepsMax, needed) : timelineStepsMax;
  const usual = isSmall || findings !== null ? programStepsMax : Math.min(programStepsMax, room);
  // The writes to the key of a lock do not take the room of other steps.
  const count = Math.min(usual + lockRows.size, lockStepsMax);
  const others = log.filter((line) => !lockWrites.has(line));
  const whole = [...others, ...lockRows, ...(findings?.added ?? [])].sort(inOrderOfRun);
  // The timers of a Raft and of its clients run all the time. Its elections and messages say what came of
  // them.
  const hasResponder = log.some(({ isResponder }) => isResponder === true);
  const tells = (line: Line): boolean => !saysNothing(line) && !(hasResponder && line.kind === 'timer');
  const telling = whole.filter(
    (line) =>
      isPinned(line) || isRequired(line) || (line.raft !== undefined && isLandmark(line)) || tells(line),
  );
  const focused = new Set(
    ofRaft(record, telling, isPinned) ?? (isSmall ? telling : inFocus(record, telling, focus, isPinned)),
  );
  const wanted = telling.filter((line) => focused.has(line) || isLandmark(line) || isRequired(line));
  const rows = folded(
    wanted,
    count,
    focus,
    (line) =>
      isPinned(line) ||
      isLandmark(line) ||
      isRequired(line) ||
      line.kind === 'fault' ||
      line.hasRaced === true,
  );
  const differs = differsFrom(findings?.holding ?? null);
  const interest = { focus, isPinned, isRequired, landmarks, differs, pending: findings?.pending ?? [] };
  const chosen = mostTelling(rows, count, interest);
  const shown = rows.filter((row) => chosen.has(row) || isRequired(row));
  const key = keySteps(shown, interest, citesRaftMessages(finding) ? raftKeyStepsMax : keyStepsMax);
  const letters = lettersFor(shown);
  const [isWanted, isCut] = [new Set(wanted), rows.filter((row) => !shown.includes(row))];
  const leftOut = [...telling.filter((line) => !isWanted.has(line)), ...isCut];
  const mistake = mistakeIn(record, finding);
  const timeline = shown.map((row, i) => {
    const skipped = leftOut.filter(
      (line) => isBefore(line, row) && (i === 0 || isBefore(shown[i - 1]!, line)),
    );
    return {
      ...stepOf(withNewLines(row, shown.slice(0, i)), i + 1, letters),
      ...(row.id === findings?.decides && { decides: true as const }),
      ...(isRequired(row) && { isRequired: true as const }),
      ...(!key.has(row) && !isRequired(row) && { isMinor: true as const }),
      ...(mistake !== undefined && i === shown.length - 1 && { mistake }),
      ...(skipped.length > 0 && { skipped: skipped.length }),
    };
  });
  return { timeline, letters, numbers: new Map(shown.map(({ id }, i) => [id, i + 1])) };
}

function among(lines: readonly Line[]): IsPinned {
  const ids = new Set(lines.map(({ id }) => id));
  return ({ id }) => ids.has(id);
}

/** Shows each row, also in the short form, and adds the required lines that these rows lack. */
function wholeTimeline(
  chosen: readonly Row[],
  required: readonly Line[],
  decides?: string | null,
): ProgramTimeline {
  const isChosen = among(chosen);
  const isRequired = among(required);
  const rows = [...chosen];
  // The last rows of a sync engine's timeline sum up the run, and stay in their order.
  for (const line of required.filter((one) => !isChosen(one))) {
    const next = rows.findIndex((row) => isBefore(line, row));
    rows.splice(next < 0 ? rows.length : next, 0, line);
  }
  const letters: Letters = new Map();
  return {
    timeline: rows.map((row, i) => ({
      ...stepOf(withNewLines(row, rows.slice(0, i)), i + 1, letters),
      ...(row.id === decides && { decides: true as const }),
      ...(isRequired(row) && { isRequired: true as const }),
    })),
    letters,
    numbers: new Map(rows.map(({ id }, i) => [id, i + 1])),
  };
}

/** A trial begins with its request A. The calls before it have only made its state. */
function ofTrial(log: readonly Line[], { evidence: [first] }: Finding): readonly Line[] {
  const begun = callsIn(log).filter(({ fromUs }) => fromUs < (first?.at ?? 0));
  const fromUs = Math.max(0, ...begun.map((call) => call.fromUs));
  return log.filter(({ at }) => at >= fromUs);
}

function isBefore(a: Line, b: Line): boolean {
  return a.seq < b.seq || (a.seq === b.seq && a.order < b.order);
}

/** Handshakes, and the sleeps of a check that waits. */
export function saysNothing({ isRoutine, kind, strand }: Line): boolean {
  return isRoutine === true || (kind === 'timer' && strand?.kind === 'check');
}

/** Folds only as much as is needed. */
function folded(lines: readonly Line[], count: number, focus: Focus, isPinned: IsPinned): readonly Row[] {
  const plain = foldCheck(withoutEchoes(joinToFaults(lines)), isPinned, focus.names);
  const joined = joinAnswers(plain, isPinned, true);
  const counted = foldRepeats(joined, isPinned, true);
  const attempts = [
    () => foldRepeats(joinAnswers(plain, isPinned, false), isPinned, false),
    () => foldRepeats(joined, isPinned, false),
    () => counted,
    () => joinCalls(counted, isPinned),
    () => joinCalls(foldAlike(counted, isPinned), isPinned),
  ];
  let rows: readonly Row[] = lines;
  for (const attempt of attempts) {
    rows = attempt();
    if (rows.length <= count) return rows;
  }
  return joinCalls(foldCalls(foldAlike(counted, isPinned), isPinned), isPinned);
}

/**
 * Null unless notes or messages of Raft prove the finding. They tell what its traffic and timers have done,
 * so only the faults and the calls of the evidence are added.
 */
function ofRaft(record: RunRecord, log: readonly Line[], isPinned: IsPinned): readonly Line[] | null {
  const cited = log.filter(
    ({ isEvidence, note, raft }) => isEvidence === true && (raft !== undefined || isOfRaft(note?.protocol)),
  );
  const [first] = cited;
  if (first === undefined) return null;
  const recent = faultsWithLines(record, log).filter(
    ({ toUs }) => record.faults.length <= faultsMax || toUs + lingersUs >= first.at,
  );
  // A run has far more stalls than crashes, so they must not take the room of those.
  const faults = [...Map.groupBy(recent, makesLate).values()].flatMap((alike) => alike.slice(-faultsMax));
  const calls = callsIn(log).filter(({ call, toUs }) =>
    cited.some(({ strand, at }) => strand?.call === call && at <= toUs),
  );
  return [
    ...log.filter(
      (line) => isPinned(line) || (line.kind === 'fault' && faults.some(({ seq }) => seq === line.seq)),
    ),
    ...log.filter(({ isDiskError }) => isDiskError === true).slice(-1),
    ...calls.flatMap(({ lines }) => lines.slice(0, 1)),
  ];
}

/** A fault that has found nothing to hit has no line. */
function faultsWithLines({ faults }: RunRecord, log: readonly Line[]): RunRecord['faults'] {
  const events = new Set(log.filter(({ kind }) => kind === 'fault').map(({ seq }) => seq));
  return faults.filter(({ seq }) => events.has(seq));
}

function inFocus(record: RunRecord, log: readonly Line[], focus: Focus, isPinned: IsPinned): readonly Line[] {
  const calls = new Set(focus.calls.map(({ call }) => call));
  const isOwn = (line: Line): boolean => line.strand === null || line.strand.kind === 'timer';
  const named = log.filter((line) => isOwn(line) && focus.names(line));
  const lastUs = log.at(-1)?.at ?? 0;
  const late = log.filter(
    (line) => isOwn(line) && line.kind !== 'fault' && line.isBad === true && lastUs - line.at < lingersUs,
  );
  const works = [...focus.calls.map(({ lines }) => lines), named, late, log.filter(isPinned)];
  const lingering = (lines: readonly Line[]): readonly Line[] =>
    lines.length === 0 ? [] : [...lines, { ...lines.at(-1)!, at: lines.at(-1)!.at + lingersUs }];
  const faults = new Set(
    faultsWithLines(record, log)
      .filter((fault) => works.some((lines) => isTouched(lingering(lines), fault)))
      .slice(-faultsMax)
      .map(({ seq }) => seq),
  );
  // However many faults came later.
  for (const { request } of works.flat().filter(({ hasRaced }) => hasRaced === true)) {
    if (request?.stopped?.by !== 'trigger') continue;
    const stoppedUs = record.steps.at[request.stopped.step];
    for (const { seq, fromUs } of record.faults) if (fromUs === stoppedUs) faults.add(seq);
  }
  const fromUs = focus.calls[0]?.fromUs ?? lastUs - lingersUs;
  // A silence outlasts its fault.
  for (const seq of silencesMet(record, fromUs).slice(0, faultsMax)) faults.add(seq);
  const printed = log.filter((line) => isOwn(line) && line.kind === 'printed' && line.at >= fromUs);
  // Damage that a full disk has left behind may show much later.
  const refused = log
    .filter((line) => line.kind === 'fault' && (isPinned(line) || faults.has(line.seq)))
    .flatMap(({ seq }) => log.find((line) => line.isDiskError === true && line.seq > seq) ?? []);
  const own = new Set([...named, ...late, ...refused, ...aroundCalls(log.filter(isOwn), focus), ...printed]);
  return log.filter(
    (line) =>
      isPinned(line) ||
      own.has(line) ||
      (line.kind === 'fault' && faults.has(line.seq)) ||
      line.strand?.kind === 'check' ||
      calls.has(line.strand?.call ?? -1),
  );
}

/**
 * Finds what programs did by themselves with the data of these calls, while the calls ran and right after.
 */
function aroundCalls(own: readonly Line[], { calls }: Focus): readonly Line[] {
  return calls.flatMap(({ lines, fromUs, toUs }) => {
    const used = someRequests(lines);
    const touching = own.filter(
      ({ request, at }) =>
        at >= fromUs && request !== undefined && used.some((one) => sharesData(one, request)),
    );
    const after = touching.findIndex(({ at }) => at > toUs);
    return after < 0 ? touching : touching.slice(0, after + 1);
  });
}

function differsFrom(holding: readonly Line[] | null): Interest['differs'] {
  const known = new Set(holding?.map((line) => `${line.host} ${timeless(line)}`));
  return (row) => holding !== null && !known.has(`${row.host} ${timeless(row)}`);
}
