/**
 * Folds what repeats, and says how many lines that were. A folded step names one sender and one receiver, so
 * it may only stand for lines of the same two processes.
 */
import { group, rollup } from 'd3-array';
import { counted, instant } from '../words/figures.ts';
import { changesData } from './data.ts';
import { callsIn, meets } from './focus.ts';
import { timeless, type Line } from './log/line.ts';
import { namedMax, replaced, withNote, type IsPinned, type Row } from './rows.ts';

/** Twice may be the bug. From this many times on, it is a loop. */
const repeatsMin = 3;

/** The participants of a line, and whether the response to its request arrived. */
function exchangeOf({ processes, request, endsLater }: Line): string {
  if (request === undefined) return processes;
  const fate = request.answer === null ? 'unanswered' : request.heard < 0 ? 'lost' : 'arrived';
  return `${processes} ${fate}${endsLater === true ? ' so far' : ''}`;
}

/**
 * A check may poll, or read much that is right before it fails. Of its requests that take the same steps, the
 * last one stays, and the last one about the value that it names.
 */
export function foldCheck(
  rows: readonly Row[],
  isPinned: IsPinned,
  names: (line: Line) => boolean,
): readonly Row[] {
  const trees = new Map<string, Row[]>();
  const topOf = new Map<string, string>();
  for (const row of rows) {
    const { strand, request, cause = '' } = row;
    if (strand?.kind !== 'check') continue;
    if (request !== undefined && request.facts.kind !== 'file')
      topOf.set(request.id, topOf.get(request.cause) ?? request.id);
    const top = topOf.get(cause);
    if (top === undefined) continue;
    if (!trees.has(top)) trees.set(top, []);
    trees.get(top)!.push(row);
  }
  const groups = group(trees.values(), (tree) =>
    tree.map((row) => [row.kind, exchangeOf(row), row.place, row.isBad].join()).join('|'),
  );
  const changed = new Map<Row, Row | null>();
  for (const alike of groups.values()) {
    const kept = [alike.at(-1), alike.findLast((tree) => tree.some(names))];
    const others = alike.filter((tree) => !kept.includes(tree) && !tree.some(isPinned));
    if (others.length === 0) continue;
    for (const row of others.flat()) changed.set(row, null);
    const [last] = alike.at(-1)!;
    const since = instant(others[0]![0]!.at);
    changed.set(
      last!,
      withNote(
        last!,
        `${counted(others.length, 'earlier request')} of the check took the same steps, since ${since}`,
      ),
    );
  }
  return replaced(rows, changed);
}

/**
 * Folds lines with the same words, such as polling and retries. A fault between them begins a new count,
 * unless `isAcrossFaults`: that a loop went on after it, or did not, is a fact.
 */
export function foldRepeats(
  rows: readonly Row[],
  isPinned: IsPinned,
  isAcrossFaults: boolean,
): readonly Row[] {
  let faults = 0;
  return foldBy(
    rows,
    isPinned,
    (row) => {
      if (row.kind === 'fault' && !isAcrossFaults) faults += 1;
      const isOfCall = row.kind === 'call' || row.kind === 'result';
      const line = row.kind === 'timer' ? (row.within ?? row.place) : row.place;
      return isOfCall ? null : [faults, row.strand?.key, exchangeOf(row), line, wordsOf(row)].join('|');
    },
    (others) => `Again ${counted(others.length, 'time')}, until ${instant(others.at(-1)!.at)}`,
  );
}

/** Folds lines of one strand or loop that differ only in their values. The first and the last one stay. */
export function foldAlike(rows: readonly Row[], isPinned: IsPinned): readonly Row[] {
  const keyOf = (row: Row): string | null =>
    row.kind === 'fault' || row.kind === 'call' ? null : `${row.strand?.key}|${exchangeOf(row)}|${row.shape}`;
  const lasts = new Set(new Map(rows.map((row) => [keyOf(row), row])).values());
  const counts = rollup(rows, ({ length }) => length, keyOf);
  // The values and the order of a few writes may be the bug.
  const isOneOfFewWrites = (row: Row): boolean =>
    row.request !== undefined && changesData(row.request) && counts.get(keyOf(row))! <= namedMax;
  return foldBy(
    rows,
    (row) => isPinned(row) || lasts.has(row) || isOneOfFewWrites(row),
    keyOf,
    (others) => `${counted(others.length, 'more step')} like this, until ${instant(others.at(-1)!.at)}`,
  );
}

/** Polling may ask with the time of day. Changes of data are only the same if all their values are. */
function wordsOf(row: Row): string {
  return row.request !== undefined && changesData(row.request) ? (row.gist ?? row.text) : timeless(row);
}

function foldBy(
  rows: readonly Row[],
  isPinned: IsPinned,
  keyOf: (row: Row) => string | null,
  sentence: (others: readonly Row[]) => string,
): readonly Row[] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const key = keyOf(row);
    if (key === null) continue;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(row);
  }
  const changed = new Map<Row, Row | null>();
  for (const [first, ...rest] of groups.values()) {
    const others = rest.filter((row) => !isPinned(row));
    if (rest.length + 1 < repeatsMin || others.length === 0) continue;
    changed.set(first!, withNote(first!, sentence(others)));
    for (const row of others) changed.set(row, null);
  }
  return replaced(rows, changed);
}

/** Folds whole calls that take the same steps as an earlier one. */
export function foldCalls(rows: readonly Row[], isPinned: IsPinned): readonly Row[] {
  const firsts = new Map<string, { readonly lines: readonly Row[]; readonly others: (readonly Row[])[] }>();
  const all = callsIn(rows);
  for (const call of all) {
    const { lines } = call;
    // How a few calls interleave may be the bug.
    if (all.length <= namedMax && all.some((other) => other !== call && meets(call, other))) continue;
    const shape = lines
      .flatMap((line) => (line.kind === 'connection' ? [] : [`${exchangeOf(line)}|${line.shape}`]))
      .join('\n');
    const first = firsts.get(shape);
    if (first === undefined) firsts.set(shape, { lines, others: [] });
    else if (!lines.some(isPinned)) first.others.push(lines);
  }
  const changed = new Map<Row, Row | null>();
  for (const { lines, others } of firsts.values()) {
    if (others.length === 0) continue;
    for (const row of others.flat()) changed.set(row, null);
    const calls = others.slice(0, namedMax).map(callInShort).join('; ');
    const more = others.length > namedMax ? '; …' : '';
    const note = `${counted(others.length, 'more call')} took the same steps: ${calls}${more}`;
    changed.set(lines[0]!, withNote(lines[0]!, note));
  }
  return replaced(rows, changed);
}

/** `(order: 7) at 1.204 s on connection 3` */
function callInShort(lines: readonly Row[]): string {
  const { called, at } = lines[0]!;
  const fields = called?.words.slice(called.functionName.length) ?? '';
  const connection = lines.find(({ request }) => request?.facts.hasConnectionTransactions === true)?.request
    ?.connection;
  const on = connection === undefined ? '' : ` on connection ${connection}`;
  return `${fields} at ${instant(at)}${on}`;
}
