/** What a finding of `atomicCalls()` shows, with nothing cut. Its text comes in a short and a whole form. */
import { ellipsized } from '../../../core/text/cut-apart.ts';
import { cutApart } from '../../../core/text/cut-apart.ts';
import { wayLines } from '../../data/mistake.ts';
import { table } from '../../../core/text/table.ts';

export interface TrialReport {
  readonly requests: readonly {
    /** `A`. Empty: the trial has only this request. */
    readonly name: string;
    /** `Timer`. Default: it is a request. */
    readonly noun?: string;
    /** `by the same user, on another replica` */
    readonly remark: string;
    /** The method, the target and the body. */
    readonly text: string;
    readonly response?: string;
  }[];
  readonly steps: readonly {
    /** `A reads` */
    readonly what: string;
    /** Empty: unknown. */
    readonly place: string;
    /** The line that `place` leads to in its file, if that sends the step. */
    readonly inner?: string | undefined;
    readonly isInPackage: boolean;
    readonly text: string;
  }[];
  /** From the handler of the route to the deciding line. */
  readonly way: readonly string[];
  /** The table of what differs has a column for each run. */
  readonly runs: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
  readonly notes: readonly string[];
}

const ROWS_MAX = 4;
const STATEMENT_LEAST = 40;
const LINE_MAX = 104;
const PATH_MAX = 40;
const LABEL_MAX = 38;
const CELL_MAX = 20;

export function shortLinesOf({ requests, steps, way, runs, rows, notes }: TrialReport): readonly string[] {
  const heads = requests.map(headOf);
  const texts = requests.map(({ text }) => inOneLine(text));
  const more = rows.length > ROWS_MAX ? `(${rows.length - ROWS_MAX} more differ)` : '';
  const shown = rows.slice(0, ROWS_MAX);
  return [
    ...heads.map((head, i) => `${head}${cutApart(texts, LINE_MAX - head.length)[i]}`),
    ...steps.map(({ what, place, inner, isInPackage, text }) => {
      const start = stepHead(what, withInner(isInPackage ? shortPlace(place) : place, inner));
      return start + cut(text, Math.max(LINE_MAX - start.length, STATEMENT_LEAST));
    }),
    ...wayLines(way.map(shortPlace)),
    ...tableOf(
      [more, ...runs],
      shown.map(({ label, cells }) => [cutLabel(label), ...cutApart(cells.map(inOneLine), CELL_MAX)]),
    ),
    ...notes,
  ];
}

export function wholeLinesOf({ requests, steps, way, runs, rows, notes }: TrialReport): readonly string[] {
  const isLong = ({ cells }: TrialReport['rows'][number]): boolean =>
    cells.some(({ length }) => length > CELL_MAX);
  const widest = Math.max(...runs.map(({ length }) => length));
  return [
    ...requests.flatMap((request) => [
      headOf(request) + inOneLine(request.text),
      ...(request.response === undefined ? [] : [`  → ${inOneLine(request.response)}`]),
    ]),
    ...steps.map(({ what, place, inner, text }) => stepHead(what, withInner(place, inner)) + inOneLine(text)),
    ...wayLines(way),
    ...tableOf(
      ['', ...runs],
      rows.filter((row) => !isLong(row)).map(({ label, cells }) => [label, ...cells.map(inOneLine)]),
    ),
    ...rows
      .filter(isLong)
      .flatMap(({ label, cells }) => [
        label,
        ...cells.map((cell, i) => `  ${runs[i]?.padEnd(widest)}  ${inOneLine(cell)}`),
      ]),
    ...notes,
  ];
}

/** `orders.ts:11 → line 40` */
export function withInner(place: string, inner: string | undefined): string {
  return inner === undefined ? place : `${place} → line ${inner.slice(inner.lastIndexOf(':') + 1)}`;
}

function headOf({ name, remark }: TrialReport['requests'][number]): string {
  return name === '' ? '' : `${name}${remark === '' ? '' : `, ${remark}`}: `;
}

function stepHead(what: string, place: string): string {
  return `${what}${place === '' ? '' : ` at ${place}`}: `;
}

/** The statement must still fit beside the long path of a package. */
function shortPlace(place: string): string {
  return place.length <= PATH_MAX ? place : place.replace(/^(@[^/]+\/)?([^/]+)\/.+\/(?=[^/]+\/)/, '$1$2/…/');
}

function tableOf(heads: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  return rows.length === 0 ? [] : table([heads, ...rows]);
}

/** A long id gives way first, and the name of the field last. */
function cutLabel(label: string): string {
  const short =
    label.length <= LABEL_MAX ? label : label.replace(/\b([\da-f]{4})[\da-f-]{12,}([\da-f]{4})\b/g, '$1…$2');
  return short.length <= LABEL_MAX
    ? short
    : `${short.slice(0, LABEL_MAX / 2)}…${short.slice(1 - LABEL_MAX / 2)}`;
}

export function cut(text: string, max = LINE_MAX): string {
  const line = inOneLine(text);
  return ellipsized(line, max);
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}
