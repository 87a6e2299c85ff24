/** The stages of pipelines share these types and helpers. */
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';
import type { Context, Pipeline } from '../types.ts';

/** @param compile for the pipelines within a stage */
export type Stage = (
  spec: Value,
  context: Context,
  compile: (stages: Maybe, context: Context) => Pipeline,
) => Pipeline;

export type Stages = Readonly<Record<string, Stage>>;

export function specOf(spec: Maybe, name: string, code: number): Doc {
  return isDoc(spec)
    ? spec
    : fail(code, `${name} specification must be an object, but found ${typeOf(spec)}`);
}

export function textIn(spec: Doc, name: string): string {
  const value = spec.get(name);
  if (typeof value === 'string') return value;
  return fail('FailedToParse', `the argument '${name}' must be a string, but found ${typeOf(value)}`);
}

export function mapping(change: (doc: Doc) => Doc): Pipeline {
  return function* (source) {
    for (const doc of source) yield change(doc);
  };
}

/** A stage that needs all documents. It reads them when its first result is wanted. */
export function blocking(run: (docs: Doc[]) => Iterable<Doc>): Pipeline {
  return function* (source) {
    yield* run([...source]);
  };
}
