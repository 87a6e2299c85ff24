/** The stages that read another collection. */
import { BSONRegExp } from 'bson';
import { integerOf } from '../../values/numbers.ts';
import { keyOf } from '../../values/order.ts';
import { noElements, valuesAt } from '../../values/paths.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, isArray, isDoc } from '../../values/value.ts';
import { compileExpression } from '../expressions/compile.ts';
import { variableName } from '../expressions/loops.ts';
import { argumentsOf } from '../expressions/operator.ts';
import type { Maybe } from '../fields.ts';
import { fail, isOperator, partsOf, withField } from '../fields.ts';
import { compileFilter } from '../filter/filter.ts';
import type { Context, Pipeline } from '../types.ts';
import type { Stages } from './stage.ts';
import { mapping, specOf, textIn } from './stage.ts';

const everything: Doc = new Map();

function equalToAny(path: string, values: readonly Value[]): Doc {
  const equalTo = (value: Value): Doc => new Map([[path, docOf({ $eq: value })]]);
  if (values.length === 1) return equalTo(values[0]!);
  // `$in` would take these for conditions.
  if (values.some((value) => value instanceof BSONRegExp || isOperator(value)))
    return docOf({ $or: values.map(equalTo) });
  return new Map([[path, docOf({ $in: values })]]);
}

/** On the real server, an index of the other collection may order the ties of a sort. */
function keepingOrder(context: Context): Context {
  return { ...context, inAnyOrder: (items) => [...items] };
}

function keysAt(doc: Doc, path: string): Value[] {
  return valuesAt(doc, path).values.filter((value) => value !== noElements);
}

function compileJoin(spec: Doc): (doc: Doc) => Doc {
  if (spec.has('pipeline') && !spec.has('localField') && !spec.has('foreignField')) return () => everything;
  const [local, foreign] = [textIn(spec, 'localField'), textIn(spec, 'foreignField')];
  return (doc) => {
    const keys = keysAt(doc, local);
    return equalToAny(foreign, keys.length > 0 ? keys : [null]);
  };
}

export const joins: Stages = {
  $lookup(given, context, compile) {
    const spec = argumentsOf(given, '$lookup', 'from? as localField? foreignField? let? pipeline?');
    const stages = spec.get('pipeline') ?? [];
    const variables = [...specOf(spec.get('let') ?? everything, 'let', 9)].map(
      ([name, value]) => [variableName(name), compileExpression(value, context)] as const,
    );

    function pipelineFor(valueOf: (variable: (doc: Doc) => Maybe) => Maybe): Pipeline {
      const own = variables.map(([name, variable]) => [name, valueOf(variable)] as const);
      return compile(stages, {
        ...keepingOrder(context),
        variables: new Map([...context.variables, ...own]),
      });
    }

    // A mistake in the pipeline is an error also if no document comes.
    const unbound = pipelineFor(() => undefined);
    const [from, as, filterOf] = [textIn(spec, 'from'), partsOf(textIn(spec, 'as')), compileJoin(spec)];
    return mapping((doc) => {
      const pipeline = variables.length > 0 ? pipelineFor((variable) => variable(doc)) : unbound;
      return withField(doc, as, [...pipeline(context.find(from, filterOf(doc)))]);
    });
  },
  $unionWith(given, context, compile) {
    const spec = argumentsOf(isDoc(given) ? given : docOf({ coll: given }), '$unionWith', 'coll? pipeline?');
    const pipeline = compile(spec.get('pipeline') ?? [], keepingOrder(context));
    const collection = textIn(spec, 'coll');
    return function* (source) {
      yield* source;
      yield* pipeline(context.find(collection, everything));
    };
  },
  $graphLookup(given, context) {
    const spec = argumentsOf(
      given,
      '$graphLookup',
      'from startWith connectFromField connectToField as maxDepth? depthField? restrictSearchWithMatch?',
    );
    const [from, as] = [textIn(spec, 'from'), partsOf(textIn(spec, 'as'))];
    const [fromField, toField] = [textIn(spec, 'connectFromField'), textIn(spec, 'connectToField')];
    const start = compileExpression(spec.get('startWith')!, context);
    const depthField = spec.has('depthField') && partsOf(textIn(spec, 'depthField'));
    const maxDepth = spec.has('maxDepth') ? (integerOf(spec.get('maxDepth')) ?? -1) : Infinity;
    if (maxDepth < 0) fail(40_101, 'maxDepth requires a nonnegative integer');
    const restriction = specOf(
      spec.get('restrictSearchWithMatch') ?? everything,
      'restrictSearchWithMatch',
      40_185,
    );
    const isWanted = compileFilter(restriction, context);
    return mapping((doc) => {
      const reached = new Map<string, Doc>();
      const first = start(doc);
      let keys = isArray(first) ? first : first === undefined ? [] : [first];
      for (let depth = 0; depth <= maxDepth && keys.length > 0; depth++) {
        const found = [...context.find(from, equalToAny(toField, keys))].filter(
          (other) => isWanted(other) && !reached.has(keyOf(other.get('_id'))),
        );
        for (const other of found)
          reached.set(
            keyOf(other.get('_id')),
            depthField ? withField(other, depthField, BigInt(depth)) : other,
          );
        keys = found.flatMap((other) => keysAt(other, fromField));
      }
      return withField(doc, as, [...reached.values()]);
    });
  },
};
