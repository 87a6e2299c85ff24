/** A lost update, and how it is told: both tasks side by side. */
import type { RequestFacts } from '../../../core/observe-requests.ts';
import type { Envelope, Observation } from '../../../core/observe.ts';
import { cutApart, ellipsized } from '../../../core/text/cut-apart.ts';
import { dataOfKey, nameOfTable } from '../../../core/text/shapes.ts';
import { evidence, side } from '../../finding.ts';
import type { Evidence, Violation } from '../../finding.ts';
import { seconds } from '../../words.ts';
import type { Task } from './tasks.ts';

/** One step of a task with some data. */
export interface Step {
  readonly task: Task;
  readonly at: number;
  readonly evidence: Evidence;
}

/** @param did what the host did, as the rest of a sentence that begins with its name */
export function stepOf(task: Task, observation: Observation, envelope: Envelope, did: string): Step {
  return { task, at: envelope.at, evidence: evidence(observation, envelope, did) };
}

export interface LostUpdate {
  /** A key, a table or a file. */
  readonly data: string;
  /** The column or field that was lost. Empty: the whole value. */
  readonly part: string;
  /** The columns that identify the row. */
  readonly row: { readonly [column: string]: string };
  readonly read: Step;
  /** The other task, which changed the value after that. */
  readonly change: Step;
  /** The end of its transaction. Null: it had none. */
  readonly commit: Step | null;
  /** Where it had read the value itself, and which one. */
  readonly otherRead: readonly [Step, string | undefined] | null;
  readonly write: Step;
  /**
   * The value that the task read, the value that the other task made of it, and the value that the task
   * wrote. Undefined: nothing.
   */
  readonly values: readonly [
    read: string | undefined,
    changed: string | undefined,
    written: string | undefined,
  ];
}

/** Names with a meaning of their own in findings. */
const reserved = /^(group|term|entry|key|lock|token|barrier|generation|session|request|operation)$/;
const COLUMN_MAX = 30;
const VALUE_MAX = 60;

/** @param factsOf null: a program has used a file */
export function reported(lost: LostUpdate, factsOf: (request: string) => RequestFacts | null): Violation {
  const { row, read, change, commit, otherRead, write } = lost;
  const requests = [requestOf(read), requestOf(write)] as const;
  const facts = factsOf(requests[1]);
  const statements = requests.flatMap((one) => factsOf(one) ?? []).filter(({ kind }) => kind === 'statement');
  const name = lostDataName(lost);
  const [was, changed, written] = cutApart(lost.values.map(whole), VALUE_MAX) as [string, string, string];
  const rows = Object.entries(row).map(
    ([column, value]) => `${column} ${ellipsized(whole(value), VALUE_MAX)}`,
  );
  const where = `${name}${rows.length === 0 ? '' : ` (${rows.join(', ')})`}`;
  const [one, other] = [read.task, change.task].map(({ by, what }) => `${by} (${what})`) as [string, string];
  const cells = cutApart([...lost.values, otherRead?.[1]].map(whole), COLUMN_MAX - 'wrote '.length);
  const steps: (readonly [Step, string])[] = [[read, `read ${cells[0]!}`]];
  if (otherRead !== null) steps.push([otherRead[0], `read ${cells[3]!}`]);
  steps.push([change, `wrote ${cells[1]!}`]);
  // Until then, others read the old value.
  if (commit !== null && change.at <= read.at) steps.push([commit, 'committed']);
  steps.push([write, `wrote ${cells[2]!}`]);
  // The rest of a key or a path is mostly an id.
  const data = lost.data.split(':', 1)[0]!.replaceAll(/[\da-f-]*\d[\da-f-]*/g, '*');
  return {
    rule: 'lost-update',
    detail: {
      kind: 'lost-update',
      data,
      ...(facts !== null && { racing: { requests, data: dataOf(lost, facts) } }),
    },
    ...(facts !== null && {
      variant: [dataOf(lost, facts), ...statements.map(({ shape }) => shape)].join(' '),
    }),
    ...(!lost.values.every((value = '') => /^(-?[\d.]+|\[.*\])?$/s.test(value)) && { isMinor: true }),
    topic: [data, write.task.functionName].filter(Boolean).join(' in '),
    message: `For ${one}, ${where} was read as ${was}, and later overwritten with ${written}. In between, it had become ${changed} for ${other}: that change is lost.`,
    about: {
      key: name,
      ...Object.fromEntries(Object.entries(row).filter(([column]) => !reserved.test(column))),
    },
    expected: side(changed, `It is the change for ${other}, or a value that takes it into account.`),
    observed: side(written, `It replaced ${changed}, but was made from ${was}.`),
    evidence: steps.map(([{ evidence: shown }]) => shown),
    details: sideBySide(read.task, change.task, steps),
  };
}

/** As in `Mistake`. A key has no columns. The key of a document begins with its collection. */
function dataOf({ data, part }: LostUpdate, { kind }: RequestFacts): string {
  if (kind === 'command') return dataOfKey(data);
  return `${nameOfTable(data.replace(/:.*/s, ''))} ${part.replace(/\..*/s, '')}`.trim();
}

function requestOf({ evidence: { observation } }: Step): string {
  return String(observation?.['request']);
}

/** `members.points`. */
export function lostDataName({ data, part }: LostUpdate): string {
  return part === '' ? data : `${data}.${part}`;
}

/** A table with the time, and a column for each task. */
function sideBySide(one: Task, other: Task, steps: readonly (readonly [Step, string])[]): string[] {
  const line = (time: string, left: string, right: string): string =>
    `${time.padStart(10)}  ${ellipsized(left, COLUMN_MAX).padEnd(COLUMN_MAX)}  ${ellipsized(right, COLUMN_MAX)}`.trimEnd();
  const lines = steps
    .toSorted(([a], [b]) => a.at - b.at)
    .map(([{ task, at }, did]) =>
      task.id === one.id ? line(seconds(at), did, '') : line(seconds(at), '', did),
    );
  return [line('', one.by, other.by), line('', one.what, other.what), ...lines];
}

function whole(value: string | undefined): string {
  return value === undefined ? 'nothing' : value === '' ? "''" : value;
}
