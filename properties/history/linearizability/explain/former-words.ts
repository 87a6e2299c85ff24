/**
 * The two texts with which releases up to 0.7.0 explained a history that is not linearizable. No report shows
 * them (`headline.ts` writes what reports show), but users depend on both, so they must not change.
 * `--ignore` and stored repros match parts of the former message, and `reason` is a field of the result.
 */
import type { Operation } from '../../history.ts';
import type { Cause } from './cause.ts';
import { either, forPeople } from './for-people.ts';
import type { WrongResponse } from './headline.ts';
import { describeOperation, type AnyModel } from '../model.ts';
import { lengthOf, type Times } from './times.ts';

/** Characters of a state beyond which a sentence names only the wrong element. */
const stateLengthMax = 60;
/** The greatest number of possible writers that a sentence names. More are counted. */
const writersNamedMax = 3;

/** @param times the format of the times in the list of operations */
export function formerWordsOf(
  { model, key, failed, possible, isAll, supposed = [], cause = null, element = null }: WrongResponse,
  times: Times,
): { readonly message: string; readonly reason: string } {
  const text = describeOperation(model, failed.op, failed.value);
  const where = key === null ? 'The history' : `The history of ${forPeople(String(key))}`;
  const when =
    failed.completedUs === undefined ? '' : ` at ${times.format(failed.completedUs)} ${times.unit}`;
  const verdict = `${where} is not linearizable: ${text} by process ${failed.process}${when} fits no order.`;
  const found = `${isAll ? 'In every valid order of the others' : 'In every order of the others that was tried'}, it found ${either(possible, 'or')}${supposing(supposed, 'or')}.`;
  const message = `${verdict} ${found}${causeSentence(model, cause, failed, times)}`;
  const reason = `${text}; possible ${possible.length > 1 ? 'were' : 'was'} ${either(possible, 'and')}${supposing(supposed, 'and')}${causeClause(model, cause, failed)}`;
  if (element === null) return { message, reason };
  const sentence = forPeople(element.sentence);
  const isShort =
    possible.length > 0 && [...possible, ...supposed].every((state) => state.length <= stateLengthMax);
  return { message: `${isShort ? message : verdict} ${sentence}.`, reason: isShort ? reason : sentence };
}

/** The possible writers of the value in the answer, if the sentence names them. */
export function originsOf(cause: Cause | null): readonly Operation[] {
  if (cause === null) return [];
  if (cause.why !== 'written') return 'writer' in cause ? [cause.writer] : [];
  return cause.writers.length > writersNamedMax ? [] : cause.writers;
}

/** The states that were possible only if an open operation had taken effect. */
function supposing(supposed: readonly string[], conjunction: 'and' | 'or'): string {
  if (supposed.length === 0) return '';
  const states = either(supposed, conjunction);
  return `, or ${states} if an open operation, or one of unknown result, had taken effect`;
}

/** Where the value in the answer comes from, and what happened to it. */
function causeSentence(model: AnyModel, cause: Cause | null, failed: Operation, times: Times): string {
  if (cause === null) return '';
  switch (cause.why) {
    case 'never written':
      return cause.refused === null
        ? ' No operation wrote the value it saw.'
        : ` Only ${named(model, cause.refused)} by process ${cause.refused.process} would have written the value it saw, but is recorded as failed.`;
    case 'no longer the first state':
      return ` The value it saw is from before the first write; ${named(model, cause.by)} ended ${ago(cause.by, failed)}.`;
    case 'not yet written':
      return ` Process ${cause.writer.process} began to write the value it saw only later${startOf(cause.writer, times)}.`;
    case 'written':
      return ` The value it saw ${writtenBy(cause.writers, times)}.`;
    case 'taken':
      return ` The value it saw ${writtenBy([cause.writer], times)}; ${named(model, cause.by)} took it, too.`;
    case 'overwritten':
      return ` The value it saw ${writtenBy([cause.writer], times)}; it was overwritten by ${overwriting(model, cause, failed)}.`;
  }
}

/** The time of an invocation, if known: ` at 0.020 s`. */
function startOf({ invokedUs }: Operation, times: Times): string {
  return invokedUs === undefined ? '' : ` at ${times.format(invokedUs)} ${times.unit}`;
}

/** The processes that wrote a value, or may have. Long lists are counted. */
function writtenBy(writers: readonly Operation[], times: Times): string {
  const maybe = writers.some((o) => o.outcome === 'ok') ? 'was' : 'may have been';
  if (writers.length > writersNamedMax) return `${maybe} written by one of ${writers.length} operations`;
  const each = writers.map((o) =>
    o.outcome === 'ok'
      ? `process ${o.process}${startOf(o, times)}`
      : `process ${o.process}, which tried to${startOf(o, times)}`,
  );
  return `${maybe} written by ${either(each, 'or')}`;
}

/** The same as the end of a sentence. */
function causeClause(model: AnyModel, cause: Cause | null, failed: Operation): string {
  if (cause === null) return '';
  const shown = forPeople(JSON.stringify(model.hindsight?.shows(failed.op, failed.value)) ?? '');
  switch (cause.why) {
    case 'never written':
      return cause.refused === null
        ? `; no operation wrote ${shown}`
        : `; only #${cause.refused.id} tried to write ${shown}, and it is recorded as failed`;
    case 'no longer the first state':
      return `; the initial state was overwritten by ${named(model, cause.by)}, which ended ${ago(cause.by, failed)}`;
    case 'not yet written':
      return `; ${named(model, cause.writer)} was invoked only later`;
    case 'written':
      return `; ${shown} was written by ${
        cause.writers.length > writersNamedMax
          ? `one of ${cause.writers.length} operations`
          : either(
              cause.writers.map(({ id }) => `#${id}`),
              'or',
            )
      }`;
    case 'taken':
      return `; ${shown} was written once, by #${cause.writer.id}, but ${named(model, cause.by)} took it, too`;
    case 'overwritten':
      return `; ${shown} was overwritten by ${overwriting(model, cause, failed)}`;
  }
}

function overwriting(
  model: AnyModel,
  { by, shownBy }: Extract<Cause, { why: 'overwritten' }>,
  failed: Operation,
): string {
  return shownBy === null
    ? `${named(model, by)}, which ended ${ago(by, failed)}`
    : `${named(model, by)}, which ${named(model, shownBy)} had shown ${ago(shownBy, failed)}`;
}

/** The operation's request and number. */
function named(model: AnyModel, o: Operation): string {
  return `${describeOperation(model, o.op, undefined)} (#${o.id})`;
}

/** How long before the call of `failed` the other operation completed. */
function ago(earlier: Operation, failed: Operation): string {
  const from = earlier.completedUs;
  const to = failed.invokedUs;
  if (from === undefined || to === undefined || !Number.isFinite(from) || to < from) return 'earlier';
  return `${lengthOf(to - from)} before`;
}
