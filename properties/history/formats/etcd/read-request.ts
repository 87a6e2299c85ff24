/**
 * Translates the `Input` of an operation in a report of etcd. The format is that of the types in
 * tests/robustness/model/ of https://github.com/etcd-io/etcd, from June 2023 on. Anything else in a request
 * is refused, because it may change what the request does.
 */
import { fnv1a } from '../../linearizability/models/etcd/fnv1a.ts';
import type { EtcdCondition, EtcdRequest, EtcdValue } from '../../linearizability/models/etcd/requests.ts';
import type { EtcdRangeStep, EtcdTransactionStep } from '../../linearizability/models/etcd/requests.ts';
import { HistoryError, quoted } from '../history-error.ts';
import type { GoStruct } from './go-struct.ts';

/** The field that holds the details of each type of request, in `Input` and in `Output`. */
export const detailsFields = {
  range: 'Range',
  txn: 'Txn',
  leaseGrant: 'LeaseGrant',
  leaseRevoke: 'LeaseRevoke',
  compact: 'Compact',
  defragment: 'Defragment',
} as const;

const stepFields = {
  'range-operation': 'Range',
  'put-operation': 'Put',
  'delete-operation': 'Delete',
} as const;

/** @throws HistoryError BAD_EVENT */
export function readRequest(input: GoStruct): EtcdRequest {
  const type = typeOf(input, detailsFields, 'a request');
  const details = input.struct(detailsFields[type]);
  switch (type) {
    case 'range': {
      const revision = details.integer('Revision');
      return { ...readRange(details, ['Revision']), ...(revision > 0 && { revision }) };
    }
    case 'txn':
      refuseOthers(details, ['Conditions', 'OperationsOnSuccess', 'OperationsOnFailure']);
      return {
        f: 'transaction',
        conditions: details.structs('Conditions').map(readCondition),
        onSuccess: details.structs('OperationsOnSuccess').map(readStep),
        onFailure: details.structs('OperationsOnFailure').map(readStep),
      };
    case 'leaseGrant':
    case 'leaseRevoke':
      refuseOthers(details, ['LeaseID']);
      return { f: type, lease: details.text('LeaseID') };
    case 'compact':
      refuseOthers(details, ['Revision']);
      return { f: type, revision: details.integer('Revision') };
    case 'defragment':
      refuseOthers(details, []);
      return { f: type };
  }
}

/** Reads the `Type` of a request or a step, and makes sure that only the details of that type are set. */
function typeOf<Type extends string>(struct: GoStruct, fields: Record<Type, string>, what: string): Type {
  const type = struct.require('Type').text('Type') as Type;
  if (!Object.hasOwn(fields, type)) {
    const known = Object.keys(fields).join(', ');
    throw notModelled(struct, `${what} of the type ${quoted(type)}; it knows ${known}`);
  }
  refuseOthers(struct, ['Type', fields[type]]);
  if (type !== 'defragment') struct.require(fields[type]);
  return type;
}

function refuseOthers(struct: GoStruct, known: readonly string[]): void {
  const [other] = struct.otherThan(known);
  if (other !== undefined) throw notModelled(struct, `a request with the field ${quoted(other)}`);
}

export function notModelled({ place }: GoStruct, what: string): HistoryError {
  const next =
    "check this report with etcd's own tests; docs/reference/models.md#etcd lists what the model knows";
  return new HistoryError('BAD_EVENT', place, `the model etcd does not know ${what}`, next);
}

/** `KeysOnly` needs no translation, because its response simply has no values. */
function readRange(range: GoStruct, alsoKnown: readonly string[]): EtcdRangeStep {
  refuseOthers(range, ['Start', 'End', 'Limit', 'KeysOnly', ...alsoKnown]);
  const end = range.text('End');
  const limit = range.integer('Limit');
  return { f: 'range', key: range.text('Start'), ...(end !== '' && { end }), ...(limit > 0 && { limit }) };
}

/** The report does not say which field a condition compares. For 0 that makes no difference. */
function readCondition(condition: GoStruct): EtcdCondition {
  const field = condition.isSet('ExpectedVersion') ? 'ExpectedVersion' : 'ExpectedRevision';
  refuseOthers(condition, ['Key', field]);
  return {
    key: condition.text('Key'),
    field: field === 'ExpectedVersion' ? 'version' : 'modRevision',
    equals: condition.integer(field),
  };
}

function readStep(step: GoStruct): EtcdTransactionStep {
  const type = typeOf(step, stepFields, 'an operation');
  const details = step.struct(stepFields[type]);
  if (type === 'range-operation') return readRange(details, []);
  const key = details.text('Key');
  if (type === 'delete-operation') {
    refuseOthers(details, ['Key']);
    return { f: 'delete', key };
  }
  refuseOthers(details, ['Key', 'Value', 'LeaseID']);
  refuseOthers(details.struct('Value'), ['Value', 'Hash']);
  const lease = details.text('LeaseID');
  return { f: 'put', key, value: readValue(details.struct('Value')), ...(lease !== '' && { lease }) };
}

/** A report hashes a value from this many bytes on. */
const hashedFrom = 20;
const encoder = new TextEncoder();

/** A report keeps a long value whole in the put of a transaction, but hashes it in a response. */
export function readValue(value: GoStruct): EtcdValue {
  if (value.isSet('Hash')) return value.integer('Hash');
  const text = value.text('Value');
  // A character has at most three bytes, so a short text need not be encoded.
  const isLong = text.length * 3 >= hashedFrom && encoder.encode(text).length >= hashedFrom;
  return isLong ? fnv1a(text) : text;
}
