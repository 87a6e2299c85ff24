/** The validators of collections. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { compileValidator } from '../language/index.ts';
import { plainContext } from '../storage/plain-context.ts';
import { collatorOf } from '../values/order.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf } from '../values/value.ts';

type Validator = ReturnType<typeof compileValidator>;

/** By the options of a collection, which never change: `collMod` makes new ones. */
const compiled = new WeakMap<Doc, Validator>();

/** The options that `create` or `collMod` gives. @throws MongoError */
export function validationIn(fields: Fields): Record<string, Value | undefined> {
  const validator = fields.doc('validator');
  if (validator !== undefined) compileValidator(validator, plainContext(null));
  return {
    validator,
    validationLevel: fields.oneOf('validationLevel', ['off', 'moderate', 'strict']),
    validationAction: fields.oneOf('validationAction', ['error', 'warn']),
  };
}

/** @param options of the collection. @param before null for an insert. @throws MongoError */
export function checkValid(options: Doc, before: Doc | null, after: Doc): void {
  const level = options.get('validationLevel');
  if (!options.has('validator') || level === 'off' || options.get('validationAction') === 'warn') return;
  const validate = validatorOf(options);
  const details = validate(after);
  if (details === null || (level === 'moderate' && before !== null && validate(before) !== null)) return;
  const errInfo = docOf({ failingDocumentId: after.get('_id'), details });
  throw new MongoError('DocumentValidationFailure', 'Document failed validation', docOf({ errInfo }));
}

function validatorOf(options: Doc): Validator {
  if (!compiled.has(options)) {
    const context = plainContext(collatorOf(options.get('collation') as Doc | undefined));
    compiled.set(options, compileValidator(options.get('validator') as Doc, context));
  }
  return compiled.get(options)!;
}
