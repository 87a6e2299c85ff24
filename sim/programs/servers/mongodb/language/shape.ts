/** The paths of a projection as a tree, and what it makes of a document. */
import type { Doc, Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';
import type { Maybe } from './fields.ts';
import { fail } from './fields.ts';

export type Leaf =
  | { readonly kind: 'named' }
  | { readonly kind: 'computed'; compute(root: Doc): Maybe }
  /** The projection changes the value that the field has, as `$slice` does. */
  | { readonly kind: 'changed'; change(value: Value): Value };

export type Shape = Map<string, Leaf | Shape>;

export function addLeaf(shape: Shape, parts: readonly string[], leaf: Leaf): void {
  let node = shape;
  for (const [depth, part] of parts.entries()) {
    const child = node.get(part);
    if (depth === parts.length - 1) {
      if (child) fail(31_250, `Path collision at ${parts.join('.')}`);
      node.set(part, leaf);
    } else if (child && !(child instanceof Map)) {
      fail(
        31_249,
        `Path collision at ${parts.join('.')} remaining portion ${parts.slice(depth + 1).join('.')}`,
      );
    } else {
      const inner: Shape = child ?? new Map();
      node.set(part, inner);
      node = inner;
    }
  }
}

/** Keeps only the named fields, or all but them. */
export function selected(doc: Doc, shape: Shape, isInclusion: boolean): Doc {
  function within(value: Value, inner: Shape): Maybe {
    if (isDoc(value)) return selected(value, inner, isInclusion);
    if (!isArray(value)) return isInclusion ? undefined : value;
    return value.map((element) => within(element, inner)).filter((element) => element !== undefined);
  }

  function kept(value: Value, node: Leaf | Shape | undefined): Maybe {
    if (node instanceof Map) return within(value, node);
    if (node?.kind === 'changed') return node.change(value);
    return (node?.kind === 'named') === isInclusion ? value : undefined;
  }

  const result = new Map<string, Value>();
  for (const [name, value] of doc) {
    const field = kept(value, shape.get(name));
    if (field !== undefined) result.set(name, field);
  }
  return result;
}

export function computes(node: Leaf | Shape): boolean {
  return node instanceof Map ? [...node.values()].some(computes) : node.kind === 'computed';
}

/** Sets the computed fields, in each element of the arrays on their way. */
export function computed(doc: Doc, shape: Shape, root: Doc): Doc {
  function within(value: Maybe, inner: Shape): Value {
    if (isArray(value)) return value.map((element) => within(element, inner));
    return computed(isDoc(value) ? value : new Map(), inner, root);
  }

  const result = new Map(doc);
  for (const [name, node] of shape) {
    if (node instanceof Map) {
      if (computes(node)) result.set(name, within(doc.get(name), node));
    } else if (node.kind === 'computed') {
      const value = node.compute(root);
      if (value === undefined) result.delete(name);
      else result.set(name, value);
    }
  }
  return result;
}
