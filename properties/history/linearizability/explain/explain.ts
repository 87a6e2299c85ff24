/**
 * Explains a violation of linearizability: collects the facts for its headline, and lists the operations that
 * prove it.
 */
import type { DetailRole } from '../../../finding.ts';
import { faultsAround, type HistoryFault } from '../../history-fault.ts';
import type { Operation, RecordedOperation } from '../../history.ts';
import type { ClientOf } from './call-words.ts';
import { causeOf, type Cause } from './cause.ts';
import type { NotLinearizable } from '../check.ts';
import { compareResponse, fieldLines, type ResponseComparison } from './compare-response.ts';
import { wrongElementOf } from '../search/element-proof.ts';
import { counted, forPeople } from './for-people.ts';
import { headlineOf, type WrongResponse } from './headline.ts';
import { linearize } from '../search/linearize.ts';
import { describeOperation, describeState, type AnyModel } from '../model.ts';
import { byInvocation } from '../monitors/monitor.ts';
import type { Reduced } from './reduce.ts';
import { timesFor, type Times } from './times.ts';
import { optional } from './window.ts';
import { table } from '../../../../core/text/table.ts';

/**
 * The longest linearizable prefix of a history: everything before the first response that cannot be
 * linearized.
 */
export interface LinearizablePrefix<Op = unknown, Value = unknown> {
  /** In a valid order: all completed operations, and the open ones that took effect. */
  readonly operations: readonly Operation<Op, Value>[];
  /** The state after the last of them, in words. */
  readonly state: string;
}

type Explanation = Pick<
  NotLinearizable,
  | 'possible'
  | 'prefix'
  | 'reason'
  | 'headline'
  | 'message'
  | 'details'
  | 'detailRoles'
  | 'contradicted'
  | 'wrongElement'
  | 'comparison'
>;

const marks = { wrong: '✗', proof: '•', context: ' ' } as const;
const legend = '(✗ cannot be linearized with the • operations; unmarked ones are context)';

/** The greatest number of listed operations. Earlier ones are counted. */
const operationsListedMax = 24;
/** The number of writes before the failure that are listed for context. */
const surroundingMax = 4;
const writersListedMax = 3;
/** The greatest number of listed faults, and of characters of each. */
const faultsListed = { count: 6, length: 48 };
/** Budget of the search for an order of the earlier operations, in steps of the model: about a second. */
const stepsPerPrefixMax = 1_000_000;
const stepsPerOperation = 100;

/**
 * The sentences, and a line for each operation: `✗ 4.012–4.020 s process 3 get k7 → 41 (version 5)`. A cross
 * marks the operation that cannot be linearized. A dot marks the operations that suffice to prove it. The
 * others give context: the last writes around it, and the one whose value the wrong answer shows.
 *
 * @param operations all of the component
 * @param refused operations of the component that are recorded as failed
 */
export function explain(
  model: AnyModel,
  key: string | number | null,
  operations: readonly Operation[],
  refused: readonly Operation[],
  reduced: Reduced,
  clientOf?: ClientOf,
  faults: readonly HistoryFault[] = [],
): Explanation {
  const { failed } = reduced;
  const possible = [...new Set(reduced.possible.map((state) => describeState(model, state, failed.op)))];
  const supposed = [
    ...new Set(reduced.supposed.map((state) => describeState(model, state, failed.op))),
  ].filter((state) => !possible.includes(state));
  const element = reduced.monitored?.element ?? wrongElementOf(model, operations, failed);
  const cause = element === null ? causeOf(model, operations, refused, failed) : null;
  const prefix = prefixOf(model, operations, reduced);
  const proof = (element ?? reduced).operations;
  const { isAll } = reduced;
  const order = prefix?.operations;
  const comparison = compareResponse(model, failed, [...reduced.possible, ...reduced.supposed]);
  const wrong = {
    model,
    key,
    failed,
    possible,
    isAll,
    supposed,
    cause,
    element,
    order,
    proof,
    clientOf,
    comparison,
  };
  const { headline, message, named } = headlineOf(wrong);
  const origins = originsOf(cause);
  const selection = select(model, element === null ? operations : [], proof, failed, origins);
  const times = timesFor(
    [...selection.listed, ...origins].flatMap((o) =>
      [o.invokedUs, o.completedUs].filter((us) => us !== undefined),
    ),
  );
  return {
    possible,
    prefix,
    reason: element === null ? headline : forPeople(element.sentence),
    headline,
    message,
    ...detailsOf(wrong, selection, named, faults, times),
    ...(comparison !== null && { comparison }),
    ...(named[0] !== undefined && { contradicted: named[0] }),
    ...(element !== null && { wrongElement: { ...element, sentence: forPeople(element.sentence) } }),
  };
}

/** The possible writers of the value in the response, if they are few enough to list. */
function originsOf(cause: Cause | null): readonly Operation[] {
  if (cause === null) return [];
  if (cause.why !== 'written') return 'writer' in cause ? [cause.writer] : [];
  return cause.writers.length > writersListedMax ? [] : cause.writers;
}

/** The operations that are listed, and the earlier ones for which the list has no room. */
interface Selection {
  readonly listed: readonly Operation[];
  readonly leftOut: readonly Operation[];
}

/** Selects the proof, and of `others` the last writes and the `origins` of the value in the response. */
function select(
  model: AnyModel,
  others: readonly Operation[],
  proof: readonly Operation[],
  failed: Operation,
  origins: readonly Operation[],
): Selection {
  const matter = new Set(proof.map((o) => o.id));
  const surrounding = others
    .filter((o) => o.invokedAt <= failed.completedAt && !matter.has(o.id))
    .filter((o) => model.readOnly?.(o.op, o.value) !== true)
    .sort((a, b) => heardAt(a) - heardAt(b) || a.id - b.id)
    .filter((o, i, all) => i >= all.length - surroundingMax || origins.includes(o));
  const sorted = [...proof.filter((o) => o.invokedAt <= failed.completedAt), ...surrounding].sort(
    byInvocation,
  );
  // Always list the operation that cannot be linearized, even if it was invoked long before the last ones.
  const isListed = (o: Operation, i: number): boolean =>
    i >= sorted.length - operationsListedMax || o.id === failed.id;
  return { listed: sorted.filter(isListed), leftOut: sorted.filter((o, i) => !isListed(o, i)) };
}

/** @param named the operations that the message names. They are listed in any case */
function detailsOf(
  { model, failed, proof = [], clientOf, comparison }: WrongResponse,
  { listed, leftOut }: Selection,
  named: readonly Operation[],
  faults: readonly HistoryFault[],
  times: Times,
): Pick<Explanation, 'details' | 'detailRoles'> {
  const isAmong = (some: readonly Operation[], { id }: Operation): boolean => some.some((o) => o.id === id);
  const all = [...listed, ...named.filter((o) => !isAmong(listed, o))].sort(byInvocation);
  const earlier = leftOut.filter((o) => !isAmong(named, o)).length;
  const context = all.filter((o) => o.id !== failed.id && !isAmong(proof, o));
  const near = faultsAround(faults, all[0]?.invokedAt ?? 0, failed.completedAt, faultsListed.count);
  const roleOf = (o: Operation): keyof typeof marks =>
    o.id === failed.id ? 'wrong' : context.includes(o) ? 'context' : 'proof';
  const rows = [
    ...all.map((o) => ({
      at: o.invokedAt,
      role: roleOf(o),
      mark: marks[roleOf(o)],
      when: interval(o, times),
      what: whoDidWhat(model, o, clientOf?.(o), o.id === failed.id ? comparison : null),
    })),
    ...near.map((fault) => ({
      at: fault.after + 0.5,
      role: 'context' as const,
      mark: '!',
      when: timeOfFault(fault, times),
      what: `nemesis    ${faultText(fault, faultsListed.length)}`,
    })),
  ].sort((a, b) => a.at - b.at);
  const texts = table(rows.map(({ mark, when, what }) => [`${mark} ${when}`, what]));
  const lines = rows.map(({ role }, i): [DetailRole, string] => [role, texts[i]!]);
  if (earlier > 0) lines.unshift(['context', `… and ${counted(earlier, 'earlier operation')}`]);
  if (context.length > 0) lines.push(['legend', legend]);
  const fields = fieldLines(comparison?.fields ?? []);
  if (fields.length > 0)
    lines.unshift(...[...fields, ''].map((line): [DetailRole, string] => ['field', line]));
  return { details: lines.map(([, text]) => text), detailRoles: lines.map(([role]) => role) };
}

/**
 * The history before the answer to `failed`, in a valid order. Open operations may have taken effect, with
 * their later result. `failed` itself has not taken effect. Operations that were answered at the same time
 * count as open.
 */
function prefixOf(
  model: AnyModel,
  operations: readonly Operation[],
  { failed, monitored, order }: Reduced,
): LinearizablePrefix | null {
  if (monitored !== undefined) {
    const { prefix } = monitored;
    return prefix && { operations: prefix.order, state: describeState(model, prefix.state, failed.op) };
  }
  if (order !== undefined) {
    const state = order.reduce((before, { op, value }) => model.step(before, op, value), model.init());
    return { operations: order, state: describeState(model, state, failed.op) };
  }
  const before = operations.filter((o) => o.id !== failed.id && o.invokedAt <= failed.completedAt);
  const isOpen = (o: Operation): boolean => o.outcome === 'ok' && o.completedAt >= failed.completedAt;
  const found = linearize(
    model,
    before.map((o) => (isOpen(o) ? optional(o) : o)),
    stepsPerPrefixMax + stepsPerOperation * before.length,
  );
  if (found === null) return null;
  // The open operations as they were recorded.
  const byId = new Map(before.filter(isOpen).map((o) => [o.id, o]));
  return {
    operations: found.order.map((o) => byId.get(o.id) ?? o),
    state: describeState(model, found.state, failed.op),
  };
}

/** The time of the last answer about it. */
export function heardAt(o: Operation): number {
  return o.completedAt === Infinity ? o.invokedAt : o.completedAt;
}

/**
 * An operation as text. A model's own text sums a response up, and may hide the field that is wrong.
 * @param comparison given for the operation that cannot be linearized, whose response then shows all its
 * fields
 */
export function describeInFull(
  model: AnyModel,
  o: Operation,
  comparison?: ResponseComparison | null,
): string {
  return comparison == null || comparison.fields.length === 0
    ? describeOperation(model, o.op, o.value)
    : `${describeOperation(model, o.op, undefined)} → ${comparison.observed}`;
}

function whoDidWhat(
  model: AnyModel,
  o: Operation,
  client: string | undefined,
  comparison?: ResponseComparison | null,
): string {
  const text = describeInFull(model, o, comparison);
  const result = o.outcome === 'ok' ? '' : o.outcome === 'fail' ? ' → failed' : ' → unknown';
  return `process ${o.process}${client === undefined ? '' : ` (${client})`}  ${text}${result}`;
}

/** The name of a fault, and as much of its value as fits into `length` characters. */
export function faultText({ name, detail }: HistoryFault, length: number): string {
  const text = forPeople(`${name} ${detail}`.trim());
  return text.length > length ? `${text.slice(0, length - 1)}…` : text;
}

export function timeOfFault({ after, us }: HistoryFault, { format, unit }: Times): string {
  return us === undefined ? `after ${after}` : `${format(us)} ${unit}`;
}

/** The time from invocation to completion, as text. */
export function interval(o: Operation, { format, unit }: Times): string {
  if ('invokedUs' in o) {
    const { invokedUs, completedUs } = o as RecordedOperation;
    const from = format(invokedUs);
    return completedUs === Infinity || o.outcome !== 'ok'
      ? `from ${from} ${unit}`
      : `${from}–${format(completedUs)} ${unit}`;
  }
  return o.completedAt === Infinity ? `from ${o.invokedAt}` : `${o.invokedAt}–${o.completedAt}`;
}
