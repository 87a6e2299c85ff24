/**
 * Chooses the steps for a finding of a report card. The workers do nothing but use the lock, so each of their
 * requests is the lock's own, and no key has to be found out.
 */
import { group } from 'd3-array';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { foldAlike, foldRepeats } from './fold.ts';
import { joinAnswers, joinToFaults } from './join.ts';
import { keysWrittenBy } from './lock-keys.ts';
import type { Line } from './log/line.ts';
import type { Row } from './rows.ts';

/** A library may read, write and commit before its caller enters. */
const LEADING_MAX = 3;
const ROWS_MAX = 40;

export function cardRows(record: RunRecord, log: readonly Line[]): readonly Row[] {
  const cited = log.filter(({ isEvidence }) => isEvidence === true);
  const byProcess = group(
    log.filter(({ kind, isRoutine }) => kind === 'request' && isRoutine !== true),
    ({ request }) => `${request?.asker} ${request?.askerSubprocess}`,
  );
  const leading = new Set(cited.flatMap((line) => leadingTo(line, byProcess)));
  const fromUs = Math.min(...[...cited, ...leading].map(({ at }) => at));
  const requests = new Set([...byProcess.values()].flat());
  const faults = new Set(record.faults.filter(({ toUs }) => toUs >= fromUs).map(({ seq }) => seq));
  // An earlier fault may have left something behind, such as a key that never expires.
  const before = log.findLast(({ kind, at }) => kind === 'fault' && at < fromUs);
  const lines = log.filter((line) => {
    if (line.kind === 'fault') return line === before || line.at >= fromUs || faults.has(line.seq);
    return line.isEvidence === true || (line.at >= fromUs && (requests.has(line) || isOfState(line)));
  });
  const isPinned = (line: Line): boolean => line.isEvidence === true || leading.has(line);
  const isChange = (line: Line): boolean => isPinned(line) || writes(line);
  const joined = joinAnswers(joinToFaults(lines), isPinned, true);
  const rows = foldRepeats(joined, isChange, true);
  const fewer = rows.length <= ROWS_MAX ? rows : foldAlike(rows, isChange);
  return fewer.length <= ROWS_MAX ? fewer : foldAlike(rows, isPinned);
}

/** The last write of this process before the line, and the few different requests that came before that. */
function leadingTo(line: Line, byProcess: ReadonlyMap<string, readonly Line[]>): readonly Line[] {
  const own = byProcess.get(`${line.host} ${line.subprocess}`) ?? [];
  const last = own.filter(({ seq }) => seq <= line.seq).slice(-LEADING_MAX);
  const [write] = last.filter(writes).slice(-1);
  const isOfTry = (one: Line): boolean =>
    one.strand?.key === write?.strand?.key && !last.some((later) => later.seq > one.seq && isAlike(one, later));
  return write === undefined ? last.slice(-1) : last.filter(isOfTry);
}

function isAlike(a: Line, b: Line): boolean {
  return a.request?.facts.shape === b.request?.facts.shape;
}

function writes({ request }: Line): boolean {
  return request !== undefined && keysWrittenBy(request).length > 0;
}

function isOfState({ kind }: Line): boolean {
  return kind === 'expiry' || kind === 'answer' || kind === 'host';
}
