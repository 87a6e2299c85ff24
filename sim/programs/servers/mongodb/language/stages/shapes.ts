/** The stages that change each document. */
import { show } from '../../values/text.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, isArray, isDoc } from '../../values/value.ts';
import { compileExpression } from '../expressions/compile.ts';
import { argumentsOf } from '../expressions/operator.ts';
import { fail, fieldAt, partsOf, withField } from '../fields.ts';
import { compileAddFields, compileProject } from '../projection.ts';
import type { Context, Pipeline } from '../types.ts';
import type { Stage, Stages } from './stage.ts';
import { mapping, specOf, textIn } from './stage.ts';

const addFields: Stage = (spec, context) =>
  mapping(compileAddFields(specOf(spec, '$addFields', 40_272), context));

function replaceWith(spec: Value, context: Context): Pipeline {
  const expression = compileExpression(spec, context);
  return mapping((doc) => {
    const root = expression(doc);
    if (isDoc(root)) return root;
    return fail(
      40_228,
      `'newRoot' expression must evaluate to an object, but resulting value was: ${root === undefined ? 'MISSING' : show(root)}. Type of resulting value: '${typeOf(root)}'.`,
    );
  });
}

export const shapes: Stages = {
  $addFields: addFields,
  $set: addFields,
  $project(given, context) {
    const spec = specOf(given, '$project', 15_969);
    if (spec.size === 0) fail(51_272, 'projection specification must have at least one field');
    return mapping(compileProject(spec, context));
  },
  $unset(spec, context) {
    const paths = isArray(spec) ? spec : [spec];
    if (paths.length === 0 || !paths.every((path) => typeof path === 'string'))
      fail(31_002, '$unset specification must be a string or an array with at least one string');
    return mapping(compileProject(new Map(paths.map((path) => [path, false])), context));
  },
  $replaceWith: replaceWith,
  $replaceRoot: (spec, context) =>
    replaceWith(argumentsOf(spec, '$replaceRoot', 'newRoot').get('newRoot')!, context),
  $unwind(given) {
    const spec = argumentsOf(
      isDoc(given) ? given : docOf({ path: given }),
      '$unwind',
      'path preserveNullAndEmptyArrays? includeArrayIndex?',
    );
    const path = textIn(spec, 'path');
    if (!path.startsWith('$'))
      fail(28_818, `path option to $unwind stage should be prefixed with a '$': ${path}`);
    const parts = partsOf(path.slice(1));
    const indexPath = spec.has('includeArrayIndex') && partsOf(textIn(spec, 'includeArrayIndex'));
    const indexed = (doc: Doc, index: Value): Doc => (indexPath ? withField(doc, indexPath, index) : doc);
    const keepsEmpty = spec.get('preserveNullAndEmptyArrays') === true;
    return function* (source) {
      for (const doc of source) {
        const value = fieldAt(doc, parts);
        if (isArray(value)) {
          for (const [at, element] of value.entries())
            yield indexed(withField(doc, parts, element), BigInt(at));
          if (value.length === 0 && keepsEmpty) yield indexed(withField(doc, parts, undefined), null);
        } else if (value != null || keepsEmpty) {
          yield indexed(doc, null);
        }
      }
    };
  },
};
