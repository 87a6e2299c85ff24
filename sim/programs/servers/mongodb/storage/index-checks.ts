/** Text, geo and hashed indexes refuse a document that they cannot read. */
import { fail, fieldAt } from '../language/fields.ts';
import { numberOf } from '../values/numbers.ts';
import { valuesAt } from '../values/paths.ts';
import { show } from '../values/text.ts';
import type { Doc, Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';

/** "Text Search Languages" in the manual. */
const languages =
  `none da danish nl dutch en english fi finnish fr french de german hu hungarian it italian nb
  norwegian pt portuguese ro romanian ru russian es spanish sv swedish tr turkish`.split(/\s+/);

/** For each type of GeoJSON, whether its coordinates are valid. Edges that cross are not found. */
const geometries = new Map<Value | undefined, (coordinates: Value) => boolean>([
  ['Point', isPoint],
  ['MultiPoint', listOf(isPoint)],
  ['LineString', listOf(isPoint, 2)],
  ['MultiLineString', listOf(listOf(isPoint, 2))],
  ['Polygon', listOf(isRing)],
  ['MultiPolygon', listOf(listOf(isRing))],
]);

/** @param spec as `listIndexes` shows it. @throws MongoError */
export function checkIndexable(doc: Doc, spec: Doc): void {
  for (const [path, kind] of spec.get('key') as Doc) {
    if (typeof kind !== 'string') continue;
    if (kind === 'text') checkLanguage(doc.get(spec.get('language_override') as string));
    else if (kind === 'hashed' && valuesAt(doc, path).hasArray)
      fail(16_766, `hashed indexes do not currently support array values. Found array at path: ${path}`);
    else if (kind === '2dsphere') checkPlace(fieldAt(doc, path.split('.')));
    else if (kind === '2d') checkPair(fieldAt(doc, path.split('.')), spec);
  }
}

function checkLanguage(language: Value | undefined): void {
  if (language === undefined) return;
  if (typeof language !== 'string')
    fail(17_261, 'found language override field in document with non-string type');
  if (!languages.includes(language.toLowerCase())) fail(17_262, `language override unsupported: ${language}`);
}

function checkPlace(place: Value | undefined): void {
  if (place == null || elementsOf(place)?.length === 0) return;
  // Versions differ on lists of places.
  if (isArray(place) && place.every((one) => elementsOf(one) !== null)) return;
  if (!isPoint(place) && !isGeometry(place)) fail(16_755, `Can't extract geo keys: ${show(place)}`);
}

function isGeometry(value: Value): boolean {
  if (!isDoc(value)) return false;
  if (value.get('type') === 'GeometryCollection') return listOf(isGeometry)(value.get('geometries') ?? null);
  return geometries.get(value.get('type'))?.(value.get('coordinates') ?? null) ?? false;
}

function isPoint(value: Value): boolean {
  const [longitude = NaN, latitude = NaN] = elementsOf(value)?.map((one) => numberOf(one)) ?? [];
  return Math.abs(longitude) <= 180 && Math.abs(latitude) <= 90;
}

function isRing(value: Value): boolean {
  if (!isArray(value) || !listOf(isPoint, 4)(value)) return false;
  const [first, last] = [value[0]!, value.at(-1)!].map((point) =>
    elementsOf(point)!
      .slice(0, 2)
      .map((one) => numberOf(one))
      .join(),
  );
  return first === last;
}

function listOf(isValid: (element: Value) => boolean, least = 1): (value: Value) => boolean {
  return (value) => isArray(value) && value.length >= least && value.every(isValid);
}

function checkPair(place: Value | undefined, spec: Doc): void {
  const numbers = elementsOf(place ?? null)?.map((one) => numberOf(one)) ?? [];
  if (numbers[0] === undefined) return;
  if (numbers.length === 1) fail(13_068, 'geo field only has 1 element');
  const [min, max] = [numberOf(spec.get('min')) ?? -180, numberOf(spec.get('max')) ?? 180];
  if (numbers.slice(0, 2).some((one = min) => one < min || one > max))
    fail(13_027, `point not in interval of [ ${min}, ${max} ]`);
}

/** A point may be an array or a document. */
function elementsOf(value: Value): readonly Value[] | null {
  return isArray(value) ? value : isDoc(value) ? [...value.values()] : null;
}
