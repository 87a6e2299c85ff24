/** Proposes other types and formats for a refused field, when nothing shows which one the program wants. */
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import { fieldOf } from '../../play/cells.ts';
import { isWithin, keyOf, nameAt, type Field, type Fresh, type Source } from '../../play/recipe.ts';
import type { Format } from '../../watch/observed.ts';
import type { Attempt } from '../attempt.ts';
import { wordsIn } from '../complaint.ts';
import { columnsNamed, sourceOf, tablesOf, type Facts } from '../first-guess.ts';
import { isRequired, joined, shapeAt } from '../shapes.ts';
import { dropping, fieldAt, isWord, replacing, setting, type Change } from './change.ts';
import { comparedFields } from './comparisons.ts';

const text = (format?: Format, style?: Fresh['style']): Fresh => ({
  shape: { type: 'string', ...(format && { format }) },
  ...(style && { style }),
});

/** The likeliest first. */
const FORMS: readonly Fresh[] = [
  { shape: { type: 'integer' } },
  text('date-time'),
  text('email'),
  text(),
  text('password'),
  { shape: { type: 'boolean' } },
  text('date'),
  text('time'),
  text('letters'),
  text('phone', 'local'),
  text('phone'),
  text('digits', 'long'),
  text('digits'),
  text('url'),
  text(undefined, 'long'),
  text(undefined, 'upper'),
  text('date', 'birth'),
  { shape: { type: 'integer' }, style: 'large' },
  text('uuid'),
  text('objectId'),
];
const CHOICES_MAX = 4;
const LIKELY_MAX = 4;

export function blamedFields({ blamed, recipe }: Attempt): readonly Field[] {
  return [
    ...new Set(blamed.flatMap((at) => recipe.fields.filter((one) => at.length > 1 && isWithin(one.at, at)))),
  ];
}

/** The fields that the program has looked at last come first. */
export function suspectFields(best: Attempt): readonly Field[] {
  const { fields } = best.recipe;
  const read = best.observed.read
    .toReversed()
    .flatMap((at) => fields.filter((one) => keyOf(one.at) === keyOf(at)));
  const all = new Set([...blamedFields(best), ...comparedFields(best), ...read, ...fields]);
  return [...all].filter((field) => !isAddress(field, best));
}

/** A usual pattern for addresses takes minutes to refuse a long text. So an address stays one. */
function isAddress({ at, source }: Field, { observed }: Attempt): boolean {
  const hasFailed = observed.validations.some(({ failed }) => failed.some((one) => isWithin(at, one)));
  return source.type === 'fresh' && source.shape.format === 'email' && !hasFailed;
}

/** Takes turns among the fields, because a form that is late in the list seldom helps. */
export function* formChanges(
  best: Attempt,
  fields: readonly Field[],
  facts: Facts,
  which: 'likely' | 'all',
): Generator<Change> {
  const lists = fields.map((field) =>
    changesOf(best, field, facts).slice(0, which === 'all' ? Infinity : LIKELY_MAX),
  );
  for (let turn = 0; lists.some((list) => turn < list.length); turn += 1)
    for (const change of lists.flatMap((list) => list[turn] ?? [])) yield { ...change, isGuess: true };
}

function changesOf(best: Attempt, field: Field, facts: Facts): readonly Change[] {
  const { at, source } = field;
  const shape = shapeAt(facts.shape, at) ?? {};
  const drop = isRequired(at, facts.shape)
    ? []
    : [dropping(best, /^\d+$/.test(at.at(-1) ?? '') ? at.slice(0, -1) : at)];
  const as = (sources: readonly Source[]): Change[] =>
    firstOfEach(sources, (one) => JSON.stringify(one)).map((one) => replacing(best, at, one, facts));
  if (shape.enum !== undefined) return [...as(shape.enum.slice(0, CHOICES_MAX).map(fixed)), ...drop];
  if (source.type === 'row')
    return [
      ...as(
        [
          { ...source, as: 'string' },
          { ...source, as: 'number' },
        ].slice(0, best.blamed.length > 0 ? 2 : 0) as Source[],
      ),
      ...drop,
      ...asList(best, field),
    ];
  if (source.type !== 'fresh' && source.type !== 'fixed') return drop;
  if (at[0] === 'files') return drop;
  // An object whose keys the client chooses may need at least one.
  const isEmptyObject = source.type === 'fixed' && JSON.stringify(source.value) === '{}';
  const filled = isEmptyObject
    ? [setting(best, [{ at: [...at, 'name'], source: { type: 'fresh', ...text() } }])]
    : [];
  const ofColumns = columnsNamed(at, facts, best)
    .slice(0, 2)
    .map((column) => sourceOf(joined(column.shape, shape)));
  // A model may refuse the value under another name.
  const refused = best.observed.validations.flatMap(({ at: base, shape: whole, failed }) =>
    failed.flatMap((place) => shapeAt(whole, place.slice(base.length)) ?? []).map(sourceOf),
  );
  const fits = ({ shape: { type, format }, style }: Fresh): boolean =>
    (shape.type === undefined || shape.type === type || (shape.type === 'number' && type === 'integer')) &&
    (shape.format === undefined ||
      shape.format === format ||
      /date|time|phone/.test(shape.format) ||
      style !== undefined) &&
    !(isAddress(field, best) && format !== undefined);
  const forms = FORMS.filter(fits).map((form): Source => ({
    type: 'fresh',
    ...form,
    shape: { ...shape, ...form.shape },
  }));
  const keys = at[0] === 'path' ? facts.catalog.keys.map((key) => sourceOf(key.shape)) : [];
  const example = shape.example === undefined ? [] : [fixed(shape.example)];
  const likely = as([
    ...example,
    // A new password may have to differ from the old one.
    ...(source.type === 'fresh' && source.shape.format === 'password'
      ? [{ ...source, style: 'long' } as const]
      : []),
    ...listedIn(best, field).map(fixed),
    ...choicesNamedIn(best, facts),
    ...keys,
    ...ofColumns,
    ...refused.slice(0, 2),
  ]);
  if (shape.type === 'boolean' || (source.type === 'fresh' && source.shape.type === 'boolean'))
    return [...as([fixed(false)]), ...drop, ...(shape.type === undefined ? as(forms) : [])];
  const others =
    shape.type === undefined && at[0] === 'body'
      ? [...asList(best, field), ...as([fixed({}), fixed([])])]
      : [];
  return [
    ...filled,
    ...likely,
    ...as(forms.slice(0, 1)),
    ...drop,
    ...as(forms.slice(1, 5)),
    ...others,
    ...as(forms.slice(5)),
  ];
}

/** A field may reach a column of another name. The refusal then names that column. */
function choicesNamedIn(best: Attempt, facts: Facts): readonly Source[] {
  const words = wordsIn(best.complaint);
  return tablesOf(facts, best)
    .slice(0, 2)
    .flatMap((table) => facts.catalog.columnsOf(table))
    .filter(({ name, shape }) => shape.enum !== undefined && words.includes(fieldOf(name)))
    .map(({ shape }) => sourceOf(shape));
}

function asList(best: Attempt, { at, source }: Field): readonly Change[] {
  return at[0] === 'body' && nameAt(at) === at.at(-1) ? [setting(best, [{ at: [...at, '0'], source }])] : [];
}

/** A refusal may list the choices: `role must be one of: clerk, warden`. */
function listedIn({ complaint, sent }: Attempt, { at }: Field): readonly string[] {
  const said = JSON.stringify(sent.result.body ?? '');
  const name = nameAt(at);
  return complaint
    .filter((sentence) => sentence.toLowerCase().includes(name.toLowerCase()))
    .flatMap((sentence) => sentence.match(/(?<=['"`[(:,|] ?)[\p{L}_-]+(?=['"`\]),|.]|$)/gu) ?? [])
    .filter((word) => isWord(word) && word !== name && said.includes(word))
    .slice(0, CHOICES_MAX);
}

function fixed(value: Extract<Source, { type: 'fixed' }>['value']): Source {
  return { type: 'fixed', value };
}

/**
 * The program parses a field of the body as JSON. A made-up text becomes an empty object, and the program's
 * reads then show its fields, or that it is a list.
 */
export function* jsonTextChanges(best: Attempt): Generator<Change> {
  const { jsonTexts = [] } = best.recipe;
  for (const [part, name] of best.observed.parsed) {
    if (part !== 'body' || name === undefined || jsonTexts.includes(name)) continue;
    const at = [part, name];
    const source = fieldAt(best, at)?.source;
    // The owner has written the text already.
    if (source?.type === 'fixed' && typeof source.value === 'string') continue;
    const { recipe } = source?.type === 'fresh' ? setting(best, [{ at, source: fixed({}) }]) : best;
    yield { recipe: { ...recipe, jsonTexts: [...jsonTexts, name] }, places: [], isDemanded: true };
  }
}

/** A program that has no parser for JSON sees no body. */
export function* encodingChanges(best: Attempt, { route }: Facts): Generator<Change> {
  const { recipe, observed, sent } = best;
  // Some services demand JSON even without a body.
  if (sent.status === 415 && !('body' in sent.op)) yield setting(best, [{ at: ['body'], source: fixed({}) }]);
  if (
    route.document?.type !== undefined ||
    ['GET', 'DELETE'].includes(route.method) ||
    route.operation !== undefined ||
    observed.validations.some(({ failed }) => failed.length === 0)
  )
    return;
  const hasBody = recipe.fields.some(({ at }) => at[0] === 'body');
  const isUnseen = observed.missing.some((at) => recipe.fields.some((one) => keyOf(one.at) === keyOf(at)));
  if (recipe.encoding !== 'json' || (hasBody && !isUnseen) || observed.read.some(([part]) => part === 'body'))
    return;
  for (const encoding of ['form', 'multipart'] as const)
    yield { recipe: { ...recipe, encoding }, places: [] };
}
