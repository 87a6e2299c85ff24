/** Tells what an update has changed, as `updateDescription` of a change event does. */
import { sizeOf } from '../../values/codec.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import type { Match } from '../types.ts';
import { childOf, isIdentical } from './edit.ts';
import type { Step } from './steps.ts';

interface Edit {
  readonly parts: readonly string[];
  /** Undefined: the field is removed, unless it has a `newSize`. */
  readonly value: Maybe;
  /** The field is an array that has lost its last elements. */
  readonly newSize?: number;
}

/** The real server writes a difference into its oplog only if that is smaller than the new value. */
interface Difference {
  readonly edits: readonly Edit[];
  readonly bytes: number;
}

/** The bytes of an entry of the oplog around its difference, and of the parts of a difference. */
const BYTES = { entry: 15, doc: 5, array: 9, section: 8, newSize: 7, name: 3 };

/** Operators name the paths that they have changed. */
export function describeSteps(steps: readonly Step[], before: Doc, after: Doc, { position }: Match): Doc {
  function editsOf(step: Step, parts: readonly string[], old: Maybe, value: Maybe): Edit[] {
    if (isIdentical(old, value)) return [];
    const part = step.parts[parts.length];
    if (isArray(old) && isArray(value)) {
      const changed = [...value.keys()].filter((i) => !isIdentical(old[i], value[i]));
      const isAppended =
        part === undefined && step.appends === true && old.length > 0 && changed[0] === old.length;
      if (isAppended || (part?.startsWith('$[') === true && changed.length === 1))
        return changed.map((i) => ({ parts: [...parts, String(i)], value: value[i] }));
    }
    if (part === undefined || old === undefined || part.startsWith('$[')) return [{ parts, value }];
    const name = part === '$' ? String(position) : part;
    return editsOf(step, [...parts, name], childOf(old, name), childOf(value, name));
  }
  return descriptionOf(steps.flatMap((step) => editsOf(step, [], before, after)));
}

/** For a pipeline. @returns undefined if the real server calls it a replacement */
export function describeDifference(before: Doc, after: Doc): Doc | undefined {
  const { edits, bytes } = ofDocs(before, after, []);
  return bytes + BYTES.entry < sizeOf(after) ? descriptionOf(edits) : undefined;
}

function ofDocs(before: Doc, after: Doc, path: readonly string[]): Difference {
  const names = [...after.keys()];
  // The fields that have kept their order come first. The others count as new.
  let kept = 0;
  for (const name of before.keys()) if (name === names[kept]) kept += 1;
  const removed = [...before.keys()].filter((name) => !after.has(name));
  const all = [
    ...removed.map((name) => ({
      edits: [{ parts: [...path, name], value: undefined }],
      bytes: name.length + BYTES.name,
    })),
    ...names.map((name, i) =>
      ofValues(i < kept ? before.get(name) : undefined, after.get(name)!, [...path, name]),
    ),
  ];
  const { edits, bytes } = sumOf(all);
  const isUpdated = edits.some(
    ({ parts }) => parts.length === path.length + 1 && names.indexOf(parts.at(-1)!) < kept,
  );
  return {
    edits,
    bytes: BYTES.doc + bytes + BYTES.section * (Number(isUpdated) + Number(kept < names.length)),
  };
}

function ofArrays(before: readonly Value[], after: readonly Value[], parts: readonly string[]): Difference {
  const all = after.map((value, i) => ofValues(before[i], value, [...parts, String(i)]));
  if (after.length < before.length)
    all.push({ edits: [{ parts, value: undefined, newSize: after.length }], bytes: BYTES.newSize });
  return sumOf([{ edits: [], bytes: BYTES.array }, ...all]);
}

function ofValues(old: Maybe, value: Value, parts: readonly string[]): Difference {
  if (isIdentical(old, value)) return { edits: [], bytes: 0 };
  const whole = { edits: [{ parts, value }], bytes: sizeOf(new Map([[parts.at(-1)!, value]])) - BYTES.doc };
  const ofInner = isArray(old) && isArray(value) ? ofArrays(old, value, parts) : undefined;
  const inner = isDoc(old) && isDoc(value) ? ofDocs(old, value, parts) : ofInner;
  const bytes = (inner?.bytes ?? Infinity) + parts.at(-1)!.length + BYTES.name;
  return bytes <= whole.bytes ? { edits: inner!.edits, bytes } : whole;
}

function sumOf(all: readonly Difference[]): Difference {
  return { edits: all.flatMap(({ edits }) => edits), bytes: all.reduce((sum, { bytes }) => sum + bytes, 0) };
}

function descriptionOf(edits: readonly Edit[]): Doc {
  const [updatedFields, removedFields, truncatedArrays] = [
    new Map<string, Value>(),
    [] as Value[],
    [] as Value[],
  ];
  for (const { parts, value, newSize } of edits) {
    const field = parts.join('.');
    if (newSize !== undefined) truncatedArrays.push(docOf({ field, newSize: int(newSize) }));
    else if (value === undefined) removedFields.push(field);
    else updatedFields.set(field, value);
  }
  return docOf({ updatedFields, removedFields, truncatedArrays });
}
