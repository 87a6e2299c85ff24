/** Pipelines, and the stages that only choose or order documents. */
import { integerOf, numberOf } from '../../values/numbers.ts';
import { show } from '../../values/text.ts';
import type { Doc } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { entryOf, fail, firstName } from '../fields.ts';
import { compileFilter } from '../filter/filter.ts';
import { refuseIfReal } from '../refused.ts';
import { compileSort } from '../sort.ts';
import type { Context, Pipeline } from '../types.ts';
import { groups } from './groups.ts';
import { joins } from './joins.ts';
import { reordered } from './reorder.ts';
import { shapes } from './shapes.ts';
import type { Stages } from './stage.ts';
import { blocking, specOf } from './stage.ts';

const stages: Stages = {
  ...groups,
  ...joins,
  ...shapes,
  // In their proper places, these two have commands of their own.
  $changeStream: () => fail(40_602, '$changeStream is only valid as the first stage in a pipeline'),
  $merge: () => fail(40_601, '$merge can only be the final stage in the pipeline'),
  $match(spec, context) {
    const filter = compileFilter(specOf(spec, '$match', 15_959), context);
    return function* (source) {
      for (const doc of source) if (filter(doc)) yield doc;
    };
  },
  $sort(spec, context) {
    const keys = specOf(spec, '$sort', 15_973);
    if (keys.size === 0) fail(15_976, '$sort stage must have at least one sort key');
    const sort = compileSort(keys, context);
    return blocking((docs) => sort(context.inAnyOrder(docs)));
  },
  $skip(spec) {
    const count = integerOf(spec) ?? -1;
    if (count < 0)
      fail(
        5_107_200,
        `invalid argument to $skip stage: Expected a non-negative number in: $skip: ${show(spec)}`,
      );
    return function* (source) {
      let seen = 0;
      for (const doc of source) if (++seen > count) yield doc;
    };
  },
  $limit(spec) {
    const count = integerOf(spec) ?? -1;
    if (count < 0)
      fail(
        5_107_201,
        `invalid argument to $limit stage: Expected a non-negative number in: $limit: ${show(spec)}`,
      );
    if (count === 0) fail(15_958, 'the limit must be positive');
    return function* (source) {
      let seen = 0;
      for (const doc of source) {
        yield doc;
        if (++seen === count) return;
      }
    };
  },
  $sample(spec, context) {
    const size =
      numberOf(specOf(spec, '$sample', 28_745).get('size')) ??
      fail(28_746, 'size argument to $sample must be a number');
    if (size < 1) fail(28_747, 'size argument to $sample must be a positive integer');
    return blocking((docs) =>
      docs
        .map((doc) => ({ doc, rank: context.random() }))
        .sort((a, b) => a.rank - b.rank)
        .slice(0, size)
        .map(({ doc }) => doc),
    );
  },
};

/** The stages in the order in which they run. */
export function stagesIn(specs: Maybe): Doc[] {
  if (!isArray(specs) || !specs.every(isDoc))
    fail('TypeMismatch', "Each element of the 'pipeline' array must be an object");
  if (specs.some(({ size }) => size !== 1))
    fail(40_323, 'A pipeline stage specification object must contain exactly one field.');
  return reordered(specs);
}

export function compilePipeline(specs: Maybe, context: Context): Pipeline {
  const all = stagesIn(specs).map((spec) => {
    const name = firstName(spec);
    refuseIfReal('stage', name);
    const stage = entryOf(stages, name) ?? fail(40_324, `Unrecognized pipeline stage name: '${name}'`);
    return stage(spec.get(name)!, context, compilePipeline);
  });
  return (source) => all.reduce((docs, stage) => stage(docs), source);
}
