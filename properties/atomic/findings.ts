/** Puts races and half-done requests into words. */
import { cutApart } from '../../core/text/cut-apart.ts';
import { assert } from '../assert.ts';
import type { Evidence, Violation } from '../finding.ts';
import type { HalfDone } from './all-or-nothing.ts';
import { common } from './areas.ts';
import type { IsDriver } from './lines.ts';
import { linesOf } from './lines.ts';
import type { Outcome } from './outcome.ts';
import { causedSteps } from './outcome.ts';
import type { Race } from './race.ts';
import type { Step } from './steps.ts';
import { areasIn, isWrite } from './steps.ts';
import type { Row } from './table.ts';

/** A request, for people. */
export interface Shown {
  /** `POST /orders/*` */
  readonly route: string;
  /** With its arguments. */
  readonly text: string;
  /** The client's function that has sent it. */
  readonly call: string;
}

export interface Described {
  readonly violation: Violation & { readonly subject: string };
  /** The text that names this finding in `except` and in `rule`. */
  readonly name: string;
}

const ROWS_MAX = 4;
const STATEMENT_LEAST = 40;
const LINE_MAX = 104;
const PATH_MAX = 40;
const LABEL_MAX = 38;
const CELL_MAX = 20;

export function nameOfPair(a: string, b: string): string {
  return `${a} + ${b}`;
}

export function nameOfSingle(route: string): string {
  return `${route} alone`;
}

/** @param onTwo whether the requests went to two replicas */
export function describeRace(
  [a, b]: readonly [Shown, Shown],
  race: Race,
  together: Outcome,
  {
    onTwo,
    queues,
    isDriver,
  }: { readonly onTwo: boolean; readonly queues: readonly string[]; readonly isDriver: IsDriver },
): Described {
  const both = a.route === b.route ? `Two requests ${a.route} at once` : `${a.route} and ${b.route} at once`;
  const [statusA, statusB] = together.responses.map((response) => response?.status);
  assert(statusA !== undefined && statusB !== undefined, 'both requests of a race were sent');
  const got = statusA === statusB ? `both get ${statusA}` : `get ${statusA} and ${statusB}`;
  const message = {
    responses: `${both} ${got}. Neither order of the two gives these responses.`,
    repeat: `${both} ${got}. Neither order gives these responses, but the data is that of one order.`,
    read: `${both} leave data that neither order of the two leaves.`,
    unread: `${both} leave data that neither order of the two leaves. No request reads that data.`,
  }[race.differs];
  const steps = racingSteps(together, queues);
  const [readAt, writeAt] = steps === null ? ['', ''] : linesOf(...steps, isDriver);
  const name = nameOfPair(a.route, b.route);
  const actor = steps?.[1].owner === 'job' ? "A's job" : 'A';
  const stepLines =
    steps === null
      ? ['A and B are sent at the same moment.']
      : [
          stepLine(
            `${actor} ${steps[0].isLookup || steps[0] === steps[1] ? 'reads' : 'writes'}`,
            readAt,
            steps[0],
          ),
          stepLine(
            `B runs, then ${actor} ${steps[0] === steps[1] || isWrite(steps[1]) ? 'writes' : 'goes on'}`,
            writeAt,
            steps[1],
          ),
        ];
  return {
    name,
    violation: {
      rule: 'race',
      // If two steps have the same line, it is in a helper. Other races share it, so it names none.
      subject:
        writeAt === '' || (readAt === writeAt && steps?.[0] !== steps?.[1]) ? name : `${readAt} ${writeAt}`,
      ...(writeAt !== '' && { place: writeAt }),
      ...(readAt !== '' && readAt !== writeAt && { earlierPlace: readAt }),
      cause: `Fails when ${overlapOf(readAt, writeAt)}. Passes when B runs before or after A.`,
      message,
      evidence: (steps ?? causedSteps(together).slice(-1)).map(evidenceOf),
      details: [
        cut(`A: ${a.text}`, LINE_MAX),
        cut(`B${onTwo ? ', on another replica' : ''}: ${b.text}`, LINE_MAX),
        ...stepLines,
        ...tableOf(['together', 'A then B', 'B then A'], race.rows),
      ],
    },
  };
}

function overlapOf(readAt: string, writeAt: string): string {
  if (readAt === '' || writeAt === '') return 'A and B overlap';
  return readAt === writeAt
    ? `B runs while A is at ${readAt}`
    : `B runs while A is between ${readAt} and ${writeAt}`;
}

/** The step of A whose result B has made stale, and the write of A that followed. */
function racingSteps(
  together: Outcome,
  queues: readonly string[],
): readonly [Outcome['steps'][number], Outcome['steps'][number]] | null {
  const { hit, hitUntilUs } = together;
  if (hit === null) return null;
  if (hit.answeredUs >= hitUntilUs) return [hit, hit];
  const own = together.steps.filter(
    ({ owner, sender }) => owner === hit.owner && (owner !== 'job' || sender === hit.sender),
  );
  const others = causedSteps(together).filter((step) => !own.includes(step));
  // A request may have sent other steps beside the one that was held.
  const overtakenUs = others.find(({ takenUs }) => takenUs > hit.answeredUs)?.takenUs ?? hit.answeredUs;
  const before = own.filter(({ answeredUs }) => answeredUs <= overtakenUs);
  const after = own.filter((step) => !before.includes(step));
  const dataIn = (use: 'reads' | 'commits'): readonly string[] =>
    areasIn(others, use).filter((area) => !queues.includes(area));
  const read = dataIn('reads');
  const written = dataIn('commits');
  const first =
    before.findLast(({ reads, isLookup }) => isLookup && common(reads, written).length > 0) ??
    before.findLast(({ reads, writes }) => common([...reads, ...writes], [...read, ...written]).length > 0);
  const meets = ({ writes }: Step): boolean => common(writes, [...read, ...written]).length > 0;
  return [first ?? hit, after.find(meets) ?? after.find(isWrite) ?? after[0] ?? hit];
}

/** @param fault the rest of a sentence that begins with "If": `shop-1 crashes` */
export function describeHalfDone(
  request: Shown,
  { differs, done, missing, rows }: HalfDone,
  fault: string,
  isDriver: IsDriver,
): Described {
  const [doneAt, missingAt] = missing === null ? [done.place, ''] : linesOf(done, missing, isDriver);
  const name = nameOfSingle(request.route);
  const what =
    differs === 'mail'
      ? 'sends too few or too many mails'
      : 'stays half done. Nothing finishes, undoes or marks it';
  return {
    name,
    violation: {
      rule: 'half-done',
      subject: doneAt === '' || doneAt === missingAt ? name : `${doneAt} without ${missingAt || 'its mail'}`,
      ...(doneAt !== '' && { place: doneAt }),
      cause: `Fails when ${fault}${doneAt === '' ? '' : ` after ${doneAt}`}${missingAt === '' || missingAt === doneAt ? '' : `, so that ${missingAt} never writes`}. Passes without that fault.`,
      about: { function: request.call },
      message: `If ${fault}, ${request.route} ${what}.${differs === 'unread' ? ' No request reads the missing data.' : ''}`,
      evidence: [evidenceOf(done)],
      details: [
        cut(request.text, LINE_MAX),
        stepLine('It writes', doneAt, done),
        ...(missing === null ? [] : [stepLine('It never writes', missingAt, missing)]),
        ...tableOf(['with the fault', 'nothing', 'all'], rows),
      ],
    },
  };
}

function stepLine(what: string, line: string, { text, stack }: Step): string {
  const isOfPackage = stack.some((frame) => frame.line === line && frame.owner !== '');
  const start = `${what}${line === '' ? '' : ` at ${isOfPackage ? shortLine(line) : line}`}: `;
  return start + cut(text, Math.max(LINE_MAX - start.length, STATEMENT_LEAST));
}

/** The statement must still fit beside the long path of a package. */
function shortLine(line: string): string {
  return line.length <= PATH_MAX ? line : line.replace(/^(@[^/]+\/)?([^/]+)\/.+\//, '$1$2/…/');
}

function evidenceOf({ takenUs, server, text, request }: Step): Evidence {
  return {
    at: takenUs,
    node: server,
    text: `got ${cut(text, LINE_MAX)}`,
    observation: { kind: 'requestTaken', request },
  };
}

function tableOf(heads: readonly string[], rows: readonly Row[]): string[] {
  if (rows.length === 0) return ['The same rows are there, but they refer to each other in another way.'];
  const more = rows.length > ROWS_MAX ? `(${rows.length - ROWS_MAX} more differ)` : '';
  const lines = [
    [more, ...heads],
    ...rows.slice(0, ROWS_MAX).map(({ label, cells }) => [cutLabel(label), ...cutCells(cells)]),
  ];
  const widthOf = (column: number): number => Math.max(...lines.map((cells) => cells[column]?.length ?? 0));
  return lines.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
}

/** A long id gives way first, and the name of the field last. */
function cutLabel(label: string): string {
  const short =
    label.length <= LABEL_MAX ? label : label.replace(/\b([\da-f]{4})[\da-f-]{12,}([\da-f]{4})\b/g, '$1…$2');
  return short.length <= LABEL_MAX
    ? short
    : `${short.slice(0, LABEL_MAX / 2)}…${short.slice(1 - LABEL_MAX / 2)}`;
}

function cutCells(cells: readonly string[]): readonly string[] {
  return cutApart(
    cells.map((cell) => cell.replaceAll(/\s+/g, ' ')),
    CELL_MAX,
  );
}

function cut(text: string, max: number): string {
  const line = text.replaceAll(/\s+/g, ' ');
  return line.length <= max ? line : `${line.slice(0, max - 1)}…`;
}
