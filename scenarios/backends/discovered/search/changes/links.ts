/** Proposes to fill a request field from an existing row or an earlier response, as with a product's id. */
import { common } from '../../../../../properties/backends/atomic/areas.ts';
import { areasIn } from '../../../../../properties/backends/atomic/steps.ts';
import { singular } from '../../../../programs/services/clients/response-values.ts';
import type { Column } from '../../play/catalog.ts';
import {
  fieldOf,
  isDistinct,
  isOpaque,
  isSame,
  leavesIn,
  plainName,
  tableOf,
  type Leaf,
} from '../../play/cells.ts';
import { isNumber } from '../../play/player.ts';
import { isSafe, nameAt, type Field, type Known, type Side, type Source } from '../../play/recipe.ts';
import type { Place } from '../../watch/observed.ts';
import { failsValidation, type Attempt, type Lookup } from '../attempt.ts';
import { isAvailable, linksByName, mayBeId, tablesOf, withGuesses, type Facts } from '../first-guess.ts';
import { fieldAt, fieldsWith, preparing, replacing, setting, type Change } from './change.ts';

const RESULTS_MAX = 8;

/** A statement has looked in vain for the value of a field. Then the field names a row of that column. */
export function* lookupChanges(best: Attempt, facts: Facts): Generator<Change> {
  const missed = best.lookups.toReversed().filter(({ hasResult }) => !hasResult);
  // A write that works has only checked that its new values are free.
  const counts = ({ column }: Lookup): boolean =>
    !best.works || isSafe(facts.route) || facts.catalog.columns.get(column)?.isKey === true;
  const all = missed.filter(counts).flatMap(({ column, value }) =>
    fieldsWith(best, value).flatMap((field) => {
      // The row may also be missing for another condition of the statement.
      const target = facts.catalog.columns.get(column)?.references;
      const columns = target === undefined ? [column] : best.works ? [target] : [target, column];
      const isOpen = (one: string): boolean => field.source.type !== 'row' || field.source.column !== one;
      const isSmall = /^\d{1,4}$/.test(value) && field.source.type !== 'fresh';
      return isSmall
        ? []
        : columns.filter(isOpen).map((one) => ({ field, source: { type: 'row', column: one } as const }));
    }),
  );
  for (const { field, source } of all) {
    // A real key is better than a made-up one, even if its row fails another condition of the statement.
    const isKey = field.source.type === 'fresh' && facts.catalog.columns.get(source.column)?.isKey === true;
    yield { ...replacing(best, field.at, source, facts), ...(isKey && { winsTie: true }) };
  }
  // One statement may ask for several values at once, as a login with a plain password does.
  const together = all.filter(({ field }, i) => all.findIndex((one) => one.field === field) === i);
  if (together.length > 1)
    yield setting(
      best,
      together.map(({ field, source }) => ({ at: field.at, source })),
    );
}

/** A statement has missed a real row. Another route may make the kind of row that it wants. */
export function* makerChanges(best: Attempt, { book, route }: Facts): Generator<Change> {
  const { hasResult = true, value } =
    best.lookups.findLast((one) => fieldsWith(best, one.value).length > 0) ?? {};
  const used = best.earlier.map(({ op }) => op.f);
  for (const { source } of hasResult || best.recipe.before.length > 0 ? [] : fieldsWith(best, value))
    for (const {
      route: { name },
      inserts,
    } of book.known.values())
      if (
        source.type === 'row' &&
        inserts.includes(source.column) &&
        name !== route.name &&
        !used.includes(name)
      )
        yield preparing(best, { route: name });
}

/** A booking may need the date of a slot. A made-up date that has met one by chance becomes a link. */
export function* dateChanges(best: Attempt): Generator<Change> {
  const isDate = ({ value }: Leaf): boolean => /^\d{4}-\d\d-\d\d/.test(String(value));
  if (failsValidation(best)) return;
  const earlier = best.earlier.toReversed().flatMap(({ op, result }) =>
    leavesIn(result.sent, ['sent'])
      .filter(isDate)
      .map((one) => ({ ...one, route: op.f })),
  );
  const own = best.values.filter((one) => isDate(one) && fieldAt(best, one.at)?.source.type === 'fresh');
  for (const { at, value } of own.slice(0, 1))
    for (const other of earlier.filter((one) => !best.works || one.value === value).slice(0, 3))
      if (!best.works || own.length === 1)
        yield setting(best, [{ at, source: { type: 'result', route: other.route, at: other.at } }]);
}

/** A made-up id that has reached a foreign key would leave a row that no real client makes. */
export function* referenceChanges(best: Attempt, facts: Facts): Generator<Change> {
  for (const { column, value } of best.sent.cells) {
    const target = facts.catalog.columns.get(column)?.references;
    if (target === undefined || value === null) continue;
    for (const { at, source } of fieldsWith(best, value))
      if (source.type === 'fresh') yield replacing(best, at, { type: 'row', column: target }, facts);
  }
}

/**
 * A handler that hands its body to a model also takes a booking without a guest and a room. No real client
 * makes that, and no other route could use it. So the request gets the references that its row lacks.
 */
export function* ownerlessChanges(best: Attempt, facts: Facts): Generator<Change> {
  const { route, catalog } = facts;
  const { cells } = best.sent;
  const table = tableOf(cells.find(({ isInsert }) => isInsert)?.column ?? '');
  // A validator or a document has said which fields the route takes.
  if (route.shape !== undefined || best.observed.validations.length > 0) return;
  const fields = catalog.columnsOf(table).flatMap(({ name, references: column, isList }): Field[] => {
    const at = ['body', fieldOf(name)];
    const isSet = cells.some((cell) => cell.column === name && cell.value !== null);
    const isOpen = !isSet && !isList && !fieldOf(name).includes('.') && fieldAt(best, at) === undefined;
    return column !== undefined && isOpen ? [{ at, source: { type: 'row', column } }] : [];
  });
  const available = fields.filter(({ source }) => isAvailable(source, facts));
  // No response may show the id of one of them, so each also gets a turn alone.
  for (const own of available.length === 0 ? [] : [available, ...available.map((one) => [one])])
    yield { ...setting(best, own), mustStoreMore: true };
}

/** The maker of a row may have begun to work after the first guess. */
export function* namedChanges(best: Attempt, facts: Facts): Generator<Change> {
  const open = best.recipe.fields
    .filter(({ source }) => source.type === 'fresh')
    .map(({ at }) => ({ at, links: linksByName(at, facts, best).filter((one) => isAvailable(one, facts)) }))
    .filter(({ links }) => links.length > 0);
  // A program may check the parameters of a path together.
  const inPath = open.filter(({ at }) => at[0] === 'path').map(({ at }) => at);
  if (inPath.length > 1)
    yield { ...setting(best, withGuesses(best.recipe.fields, inPath, facts, best)), winsTie: true };
  for (const { at, links } of open)
    for (const link of links.slice(0, 2)) yield replacing(best, at, link, facts);
}

/** A program looks for an item of a document in its own memory, so no statement shows that. */
export function* itemChanges(best: Attempt, facts: Facts): Generator<Change> {
  const tables = tablesOf(facts, best);
  const inner = tables
    .flatMap((table) => facts.catalog.columnsOf(table))
    .filter(({ name }) => fieldOf(name).includes('.'));
  for (const { at, source } of best.recipe.fields) {
    const value = best.values.find((one) => one.at.join() === at.join())?.value;
    const mayBeId =
      at[0] === 'path' ||
      source.type === 'row' ||
      (source.type === 'fresh' && /uuid|objectId/.test(source.shape.format ?? ''));
    if (!mayBeId || best.lookups.some((one) => isSame(one.value, value))) continue;
    const isNamed = ({ name }: Column): boolean => plainName(name).endsWith(plainName(nameAt(at)));
    const ids = inner.filter((one) => isNamed(one) || /uuid|objectId/.test(one.shape.format ?? ''));
    const sources = ids
      .sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)))
      .map(({ name }): Source => ({ type: 'row', column: name }));
    for (const one of sources.filter((own) => isAvailable(own, facts)).slice(0, 3))
      yield replacing(best, at, one, facts);
  }
}

/** Some programs take only a thing of another user, or two different things. */
export function* sideChanges(best: Attempt, { book }: Facts): Generator<Change> {
  const links = best.recipe.fields.filter(({ source }) => source.type === 'row' || source.type === 'result');
  const onSide = (fields: readonly Field[], side: Side): Change =>
    setting(
      best,
      fields.map(({ at, source }) => ({ at, source: { ...source, side } as Source })),
    );
  // The steps that have given a thing its state must go to the other user with it.
  const ofOther = (fields: readonly Field[]): Change => {
    const tables = fields.map(({ source }) => source.type === 'row' && tableOf(source.column));
    const writesThem = ({ inserts, updates }: Known): boolean =>
      [...inserts, ...updates].some((column) => tables.includes(tableOf(column)));
    const before = best.recipe.before.map((step) => {
      const known = book.known.get(step.route ?? '');
      return step.route !== undefined && known && writesThem(known)
        ? { ...step, isOfOther: true as const }
        : step;
    });
    const { recipe, places } = onSide(fields, 'other');
    return { recipe: before.length === 0 ? recipe : { ...recipe, before }, places };
  };
  for (const link of links) yield* [ofOther([link]), onSide([link], 'second')];
  if (links.length > 1) yield ofOther(links);
}

/**
 * A password or a code is stored as a hash, and a token is only verified. So no statement shows where it
 * comes from. What the requests about the same data have sent and got is tried.
 */
export function* resultChanges(best: Attempt, fields: readonly Field[], facts: Facts): Generator<Change> {
  const { book, route } = facts;
  const reads = areasIn(best.sent.steps, 'reads');
  const used = [...best.session, ...best.earlier].map(({ op }) => op.f);
  const ofLogins = book.logins.map((login) => login.route);
  const rank = ({ route: { name }, commits }: Known): number =>
    [used.includes(name), common(commits, reads).length > 0, ofLogins.includes(name), true].indexOf(true);
  const givers = [...book.known.values()]
    .filter(
      (one) =>
        one.route.name !== route.name &&
        (!isSafe(one.route) || (one.reads.length === 0 && one.gives.length < 4)),
    )
    .sort((a, b) => rank(a) - rank(b));
  const sources = givers.flatMap((giver) =>
    secretsOf(giver)
      .filter((at) => at[0] !== 'sent' || used.includes(giver.route.name))
      .map((at): Source => ({ type: 'result', route: giver.route.name, at })),
  );
  for (const source of sources.slice(0, RESULTS_MAX))
    for (const { at, source: own } of fields)
      if (
        own.type === 'fresh' &&
        (own.shape.type ?? 'string') === 'string' &&
        !/email|date|time/.test(own.shape.format ?? '')
      )
        yield replacing(best, at, source, facts);
}

/** The places of values that a request has sent and that no row has, and of tokens and codes that it got. */
function secretsOf({ gives, lands, recipe, inserts }: Known): readonly (readonly string[])[] {
  const isStored = (at: readonly string[]): boolean =>
    lands.some((one) => one.at.join() === at.slice(1).join());
  const isText = (at: readonly string[]): boolean =>
    recipe.fields.some((one) => one.at.join() === at.slice(1).join() && one.source.type === 'fresh');
  return gives.flatMap(({ at, value }) => {
    if (at[0] === 'sent')
      return isDistinct(value) && isText(at) && !isStored(at) && inserts.length > 0 ? [at] : [];
    // The cookie of a session goes back as a cookie.
    if (at[0] === 'cookies' && !/token|jwt/i.test(nameAt(at))) return [];
    const isId = /^([\da-f]{24}|[\da-f]{8}-[\da-f-]{27})$/.test(value) && /id$/i.test(nameAt(at));
    const isCode = at[0] === 'mail' || at[0] === 'codes' || /^\d{4,7}$/.test(value);
    return isCode || (isOpaque(value) && !isId) ? [at] : [];
  });
}

/**
 * Keys and memory show no columns. So a field gets the values of the routes that write what the request has
 * read, or that its name points to.
 */
export function* keylessChanges(best: Attempt, fields: readonly Field[], facts: Facts): Generator<Change> {
  const { book, route } = facts;
  if (facts.catalog.tables.size > 0 && best.sent.steps.every(({ keys }) => keys.length === 0)) return;
  const reads = areasIn(best.sent.steps, 'reads');
  const givers = [...book.known.values()].filter(
    (one) =>
      one.route.name !== route.name &&
      one.inserts.length === 0 &&
      (one.hasWritten || best.lookups.length === 0),
  );
  // Most other fields are in columns, if there are any.
  const isOpen = ({ at }: Field): boolean =>
    facts.catalog.tables.size === 0 || best.lookups.length === 0 || mayBeId(at, facts);
  for (const { at, source: made } of fields.filter(isOpen)) {
    const fits = (value: string): boolean =>
      made.type === 'fresh' && isNumber(made) ? /^\d+$/.test(value) : value !== '';
    const name = plainName(nameAt(at));
    const about = `${at[0] === 'path' ? route.path.split(`{${nameAt(at)}}`)[0] : ''}/${name}`;
    const scored = givers.flatMap((giver) =>
      giver.gives
        .filter(({ at: [part], value }) => (part === 'body' || part === 'sent') && fits(value))
        .map((one) => {
          const thing = singular(giver.route.path.replace(/\/\{.*?\}$/, '').replace(/.*\//, ''));
          const own = plainName(nameAt(one.at));
          const score =
            2 * Number(common(giver.commits, reads).length > 0) +
            2 * Number(thing !== '' && plainName(about).includes(thing)) +
            Number(name.endsWith(own) || own === 'id');
          return { score, source: { type: 'result', route: giver.route.name, at: one.at } as const };
        }),
    );
    for (const { source } of scored
      .filter(({ score }) => score >= 2)
      .sort((a, b) => b.score - a.score)
      .slice(0, 4))
      yield replacing(best, at, source, facts);
  }
}

/** The key of each table that a refused insert refers to. */
export function* foreignKeyChanges(best: Attempt, facts: Facts): Generator<Change> {
  // A database names only one broken key at a time, so a mended one may get no further by itself.
  for (const { at, column } of brokenReferences(best, facts))
    yield { ...replacing(best, at, { type: 'row', column }, facts), winsTie: true };
}

/** The fields whose values name no row, and have reached a foreign key in a statement that has failed. */
export function brokenReferences(
  best: Attempt,
  { catalog }: Facts,
): readonly { at: Place; column: string }[] {
  return best.sent.steps.flatMap(({ error, facts: own, values }) => {
    const tables = error === undefined ? [] : (own.touches ?? []).map(({ name }) => name);
    return tables
      .flatMap((table) => catalog.columnsOf(table))
      .flatMap(({ name, references: column }) => {
        if (column === undefined) return [];
        const written = own.rows?.set[fieldOf(name)];
        const isAlike = (source: Source): boolean =>
          source.type === 'fresh' && isSame(source.shape.format, catalog.columns.get(column)?.shape.format);
        const mayBeWritten = ({ at, source }: Field): boolean =>
          written != null || isAlike(source) || plainName(fieldOf(name)).includes(plainName(nameAt(at)));
        return (written == null ? values.filter(isDistinct) : [written])
          .flatMap((value) => fieldsWith(best, value))
          .filter((one) => ['fresh', 'fixed'].includes(one.source.type) && mayBeWritten(one))
          .map(({ at }) => ({ at, column }));
      });
  });
}
