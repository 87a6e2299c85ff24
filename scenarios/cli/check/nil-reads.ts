/**
 * What a read of `nil` means in Jepsen's histories.
 *
 * A client that keeps a counter or a set under a key often reads `nil` until the first `add` has created the
 * key. No built-in model has that answer, so it is read as what it stands for: 0, or the empty set.
 */
import { fittingModels } from '../../../properties/history/formats/guess-model.ts';
import type { NamedOp } from '../../../properties/history/formats/meaning.ts';
import type { ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import type { Operation } from '../../../properties/history/history.ts';
import { joinWarnings } from '../hints.ts';
import type { CheckedHistory } from './check-operations.ts';

export const nilReadsWarning =
  'Some reads returned nil. They count as reads of an empty counter or set, whose key did not exist yet.';

const isRead = ({ op, outcome }: Operation): boolean =>
  outcome === 'ok' && (op as NamedOp | null)?.f === 'read';

/** A lost write looks just like such a read, so it stays a violation. */
export function withNilReadRemark(checked: CheckedHistory): CheckedHistory {
  const { result, model, modelFile, layout, warning } = checked;
  if (result.verdict !== 'violation' || layout?.isJepsens !== true) return checked;
  const { operation } = result;
  if (model !== 'cas-register' || modelFile !== null || !isRead(operation) || operation.value !== null)
    return checked;
  const remark =
    'Knossos allows this read, because its registers take a read of nil to say nothing. Here it says that the register was empty. If your client returns nil when it knows nothing, end such reads with :fail.';
  return { ...checked, warning: joinWarnings([warning, remark]) };
}

/** @returns `null` unless the history then fits a model, and did not before */
export function withNilAsEmpty(history: ParsedHistory): ParsedHistory | null {
  if (history.modelFrom === 'file' || history.fitting.models.length > 0) return null;
  const other = history.operations.find((o) => isRead(o) && o.value !== null);
  if (other === undefined) return null;
  const empty = Array.isArray(other.value) ? [] : 0;
  const operations = history.operations.map((o) =>
    isRead(o) && o.value === null ? { ...o, value: empty } : o,
  );
  const fitting = fittingModels(operations);
  return fitting.models.length === 0 ? null : { ...history, operations, fitting };
}
