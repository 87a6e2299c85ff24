/** Chooses the rows of a timeline if there are too many even after folding. */
import { changesData, sharesData } from './data.ts';
import type { Focus } from './focus.ts';
import type { Landmarks } from './landmarks.ts';
import type { EntryKind } from './log/entry.ts';
import type { IsPinned, Row } from './rows.ts';
import { fileAndLine } from '../timeline/step.ts';

/** The points of a row besides the worth of its kind and the bonuses in `scoreOf`. */
const points = {
  pinned: 1_000,
  evidence: 100,
  required: 700,
  crash: 500,
  landmark: 100,
  onCitedData: 15,
  early: -15,
  perLaterAlike: -6,
  saidTwice: -50,
  ofPackage: -40,
  expiry: 60,
  ofServer: 10,
  outsideEffect: 30,
  lastAtPendingLine: 30,
};

const repeatsMax = 5;

/** How much a row of each kind usually tells. */
const worth: { readonly [K in EntryKind]: number } = {
  fault: 150,
  host: 100,
  check: 90,
  call: 70,
  expiry: 70,
  detail: 65,
  error: 60,
  printed: 60,
  note: 50,
  request: 60,
  data: 60,
  connection: 50,
  timer: 45,
  answer: 40,
  result: 35,
};

export interface Interest {
  readonly focus: Focus;
  readonly isPinned: IsPinned;
  readonly landmarks?: Landmarks;
  /** Whether every timeline must have this row. */
  readonly isRequired?: IsPinned;
  /** Whether the nearest run that holds lacks this row. */
  readonly differs: (row: Row) => boolean;
  /** The sentences about what still waits. They name lines of code. */
  readonly pending: readonly string[];
}

/** The `count` rows that tell most. Of equal ones, the latest. */
export function mostTelling(
  rows: readonly Row[],
  count: number,
  interest: Interest,
  morePoints: (row: Row) => number = () => 0,
): ReadonlySet<Row> {
  const beginUs = rows.find(({ kind }) => kind === 'call' || kind === 'fault')?.at ?? 0;
  const cited = rows.filter(interest.isPinned).flatMap(({ request }) => request ?? []);
  const isOnCitedData = ({ request }: Row): boolean =>
    request !== undefined && cited.some((one) => sharesData(one, request));
  const awaited = lastAtLinesOf(interest.pending, rows);
  const seen = new Map<string, number>();
  const scored = rows.toReversed().map((row) => {
    const alike = seen.get(row.shape) ?? 0;
    seen.set(row.shape, alike + 1);
    const isKept = row.isEvidence === true || interest.landmarks?.near.has(row.id) === true;
    // Thousands of notes may have the shape of an evidence.
    const repeats = isKept ? Math.min(alike, repeatsMax) : alike;
    let score = scoreOf(row, interest) + morePoints(row) + points.perLaterAlike * repeats;
    if (row.at < beginUs) score += points.early;
    if (isOnCitedData(row)) score += points.onCitedData;
    if (awaited.includes(row)) score += points.lastAtPendingLine;
    return { row, score };
  });
  return new Set(
    scored
      .sort((a, b) => b.score - a.score)
      .slice(0, count)
      .map(({ row }) => row),
  );
}

/** The last row at each line of code that the sentences name, such as the last use of a leaked connection. */
function lastAtLinesOf(sentences: readonly string[], rows: readonly Row[]): readonly Row[] {
  return sentences
    .flatMap((text) => text.match(/[^\s/(]+:\d+/g) ?? [])
    .flatMap(
      (line) => rows.findLast(({ place }) => place !== undefined && fileAndLine(place) === line) ?? [],
    );
}

/** The rows for the short form of a failure. Its message says what a final check has found. */
export function keySteps(rows: readonly Row[], interest: Interest, count: number): ReadonlySet<Row> {
  if (rows.length <= count) return new Set(rows);
  const before = rows.filter(({ kind, strand }) => kind !== 'check' && strand?.kind !== 'check');
  return mostTelling(before, count, interest, (row) => pointsInShort(row, before));
}

/** Ten steps have no room for what another step says, too. What servers did with data tells most. */
function pointsInShort({ kind, strand, request, place, error }: Row, rows: readonly Row[]): number {
  const hasRequest = (one: Row): boolean => one.request !== undefined && one.strand?.call === strand?.call;
  if (kind === 'call' || kind === 'result') return rows.some(hasRequest) ? points.saidTwice : 0;
  if (kind === 'error' && place === undefined && error?.isFatal !== true) return points.ofPackage;
  if (request?.facts.transaction === 'begin') return points.saidTwice;
  if (kind === 'expiry') return points.expiry;
  if (request === undefined) return 0;
  if (request.facts.kind !== 'http') return points.ofServer;
  // A service has changed something elsewhere, as with a charge or a mail.
  return request.causedBy.kind !== 'call' && changesData(request) ? points.outsideEffect : 0;
}

function scoreOf(row: Row, { focus, isPinned, differs, landmarks, isRequired }: Interest): number {
  if (isPinned(row)) return row.isEvidence === true ? points.pinned + points.evidence : points.pinned;
  if (isRequired?.(row) === true) return points.required;
  const { kind, strand, request, place, isBad, folded } = row;
  const bonuses: readonly (readonly [boolean, number])[] = [
    [landmarks?.crashes.has(row.id) === true, points.crash],
    [landmarks?.near.has(row.id) === true, points.landmark],
    // In these steps a leader is replaced, or an entry is lost or applied wrongly.
    [
      landmarks?.near.has(row.id) === true && (row.raft !== undefined || row.note?.name === 'raft.truncated'),
      points.crash,
    ],
    // Landmarks must not crowd out a fault, nor the start of a cited call.
    [kind === 'fault' && (landmarks?.near.size ?? 0) > 0, points.landmark],
    [kind === 'call' && landmarks?.near.has(row.id) === true, 50],
    [focus.names(row), 20],
    [focus.touches(row), 12],
    [differs(row), 15],
    [isBad === true, 12],
    [row.hasRaced === true, 12],
    [row.error?.isFatal === true, 30],
    [request !== undefined && changesData(request), 10],
    [place !== undefined, 5],
    // Nothing else says why a program acts long after it has answered.
    [kind === 'timer' && place !== undefined && strand?.kind === 'call' && folded === undefined, 25],
    [strand?.call != null && strand.call === focus.failing, 20],
    [kind === 'call' && folded !== undefined, 30],
    [strand === null && kind !== 'fault' && folded !== undefined, -15],
    [strand?.kind === 'check', -12],
  ];
  return bonuses.reduce((score, [applies, bonus]) => score + (applies ? bonus : 0), worth[kind]);
}
