/**
 * Compares a wrong response of a lock or a barrier with those that its model allows, field by field. A
 * response often looks right in a summary: "broken" is a fine outcome, unless it names another generation.
 */
import { absentField, type ComparedField } from '../../../data/compared-field.ts';
import type { Operation } from '../../history.ts';
import { anyValue, ValueRange, type ResponseFields } from '../allowed-response.ts';
import { forPeople } from './for-people.ts';
import type { AnyModel } from '../model.ts';
import { shownValue } from '../models/json-value.ts';
import { isSamePlain } from '../same-plain.ts';
import { table } from '../../../../core/text/table.ts';

export interface ResponseComparison {
  /** The whole response in words: `token 318, count 1, ttlUs 4000000`. */
  readonly observed: string;
  /** The responses that the model allows, in words, the closest one first. */
  readonly allowed: readonly [string, ...string[]];
  /** The fields of the response and of the closest allowed one. Empty if a response is a single value. */
  readonly fields: readonly ComparedField[];
}

/** A recorded response may have any number of fields. Those that differ come first then. */
const fieldsMax = 12;

/**
 * Returns null if the model does not list its responses, or allows none. It also does so if the response is
 * legal in one of the states, because no field is to blame then.
 * @param states those that the operation can have found
 */
export function compareResponse(
  model: AnyModel,
  { op, value }: Operation,
  states: readonly unknown[],
): ResponseComparison | null {
  const { responses } = model;
  if (responses === undefined || responses.model().step !== model.step) return null;
  if (states.some((state) => model.step(state, op, value) !== null)) return null;
  const observed = responses.asFields?.(op, value) ?? fieldsOf(value);
  const [closest, ...others] = states
    .flatMap((state) => responses.allowed(state, op, value))
    .map((allowed) => ({ allowed, fields: compareFields(allowed, observed) }))
    .sort((a, b) => distanceOf(a.fields) - distanceOf(b.fields));
  if (closest === undefined) return null;
  const first = wordsOf(closest.allowed);
  const rest = new Set(others.map(({ allowed }) => wordsOf(allowed)).filter((words) => words !== first));
  return {
    observed: wordsOf(observed),
    allowed: [first, ...rest],
    fields: responses.asFields === undefined ? fewFields(closest.fields) : [],
  };
}

/** The wrong values and the right ones, `count 1` and `count 2`, or else both responses as a whole. */
export function shortSidesOf({ observed, allowed, fields }: ResponseComparison): {
  readonly expected: string;
  readonly observed: string;
} {
  const wrong = wrongValuesOf(fields);
  if (wrong.length === 0) return { expected: allowed[0], observed };
  const values = (side: 'expected' | 'observed'): string =>
    wrong.map((field) => `${field.name} ${field[side]}`).join(' and ');
  return { expected: values('expected'), observed: values('observed') };
}

/** The fields that differ, if the response is of the right kind and only their values are wrong. */
export function wrongValuesOf(fields: readonly ComparedField[]): readonly ComparedField[] {
  const differing = fields.filter(({ differs }) => differs);
  return differing.some(isOnOneSide) ? [] : differing;
}

/** The comparison as a table, with a cross before each field that differs. */
export function fieldLines(fields: readonly ComparedField[]): readonly string[] {
  if (fields.length === 0) return [];
  const rows = fields.map(({ name, expected, observed, differs }) => [
    `${differs ? '✗' : ' '} ${name}`,
    expected ?? absentField,
    observed ?? absentField,
  ]);
  return table([['  field', 'expected', 'observed'], ...rows]);
}

/** A user's own system may respond with anything, such as `null`. */
function fieldsOf(value: unknown): ResponseFields {
  const hasFields = typeof value === 'object' && value !== null && Object.keys(value).length > 0;
  return hasFields && !Array.isArray(value) ? (value as ResponseFields) : { response: value ?? null };
}

function compareFields(allowed: ResponseFields, observed: ResponseFields): readonly ComparedField[] {
  const wanted = definedFields(allowed);
  const found = definedFields(observed);
  return [...new Set([...wanted.keys(), ...found.keys()])].map((name) => {
    const expected = wanted.get(name);
    const value = found.get(name);
    return {
      name: forPeople(name),
      expected: expected === undefined ? null : valueWords(expected),
      observed: value === undefined ? null : valueWords(value),
      differs: expected instanceof ValueRange ? !expected.includes(value) : !isSamePlain(expected, value),
    };
  });
}

function definedFields(fields: ResponseFields): ReadonlyMap<string, unknown> {
  return new Map(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** A response of the same kind is closer than one of another kind, however many of its values are wrong. */
function distanceOf(fields: readonly ComparedField[]): number {
  const differing = fields.filter(({ differs }) => differs);
  return differing.length + (differing.some(isOnOneSide) ? fieldsMax : 0);
}

function isOnOneSide({ expected, observed }: ComparedField): boolean {
  return expected === null || observed === null;
}

function fewFields(fields: readonly ComparedField[]): readonly ComparedField[] {
  if (fields.length <= fieldsMax) return fields;
  return fields.toSorted((a, b) => Number(b.differs) - Number(a.differs)).slice(0, fieldsMax);
}

/** `token 318, count 2`. A flag reads `busy`, or `not reset`. */
function wordsOf(fields: ResponseFields): string {
  const words = [...definedFields(fields)]
    .filter(([, value]) => value !== anyValue)
    .map(([name, value]) => {
      if (typeof value !== 'boolean') return `${name} ${valueWords(value)}`;
      return value ? name : `not ${name}`;
    });
  return forPeople(words.join(', '));
}

function valueWords(value: unknown): string {
  if (value instanceof ValueRange) return value.text;
  // The quotes tell the text "2" from the number.
  const isWord = typeof value === 'string' && /^(?!true$|false$|null$)[a-z][\w-]*$/i.test(value);
  return forPeople(isWord ? value : typeof value === 'string' ? JSON.stringify(value) : shownValue(value));
}
