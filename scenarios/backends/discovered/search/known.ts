/** Records what a successful request has stored and returned, so that other routes can use those values. */
import type { Json } from '../../../../core/observe-requests.ts';
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { LOGIN_VALUES } from '../../../programs/services/clients/linked-calls.ts';
import { codesIn } from '../../../programs/services/clients/whole-result.ts';
import {
  fieldOf,
  isDistinct,
  isOpaque,
  isSame,
  leavesIn,
  plainName,
  tableOf,
  type Cell,
} from '../play/cells.ts';
import { isSafe, nameAt, type Book, type Known, type Route } from '../play/recipe.ts';
import type { Attempt } from './attempt.ts';
import { isWord } from './changes/change.ts';

const GIVES_MAX = 60;

export function knownOf(route: Route, attempt: Attempt, book: Book): Known {
  const { recipe, sent, values } = attempt;
  const cells = sent.cells.filter(({ value }) => value !== null);
  const columns = (some: readonly Cell[]): readonly string[] => [
    ...new Set(some.map(({ column }) => column)),
  ];
  const lands = values.flatMap(({ at, value }) => {
    const same = columns(cells.filter((cell) => isSame(cell.value, value)));
    const named = same.filter((column) => plainName(fieldOf(column)).endsWith(plainName(nameAt(at))));
    return (isDistinct(value) || named.length === 0 ? same : named).map((column) => ({ at, column }));
  });
  const mail = sent.changes.findLast(({ kind }) => kind === 'mail')?.after as
    | { readonly text?: string }
    | undefined;
  const result = { mail: codesIn(mail?.text ?? ''), ...sent.result } as Json;
  const gives = leavesIn(result)
    .filter(
      ({ at, value }) =>
        value !== null &&
        typeof value !== 'boolean' &&
        (at[0] !== 'body' || at.every((name) => !/^[1-9]\d*$/.test(name))),
    )
    .map(({ at, value }) => ({ at, value: String(value) }));
  return {
    route,
    recipe,
    // A read that counts its visitors need not do so each time.
    hasWritten: sent.changes.length > 0 && !isSafe(route),
    inserts: isSafe(route) ? [] : columns(cells.filter(({ isInsert }) => isInsert)),
    updates: isSafe(route) ? [] : columns(cells.filter(({ isInsert }) => !isInsert)),
    shows: columns(
      cells.filter((cell) => cell.isInsert && gives.some(({ value }) => isSame(value, cell.value))),
    ),
    sets: isSafe(route)
      ? []
      : cells.filter(({ isInsert, value }) => !isInsert && (isWord(value) || typeof value === 'boolean')),
    reads: areasIn(sent.steps, 'reads'),
    commits: areasIn(sent.steps, 'commits'),
    lands,
    gives: usefulAmong(gives, route),
    mayEndSession: !isSafe(route) && mayEndSession(attempt, book),
  };
}

/** With a document, the name of a value says where it goes. So each place counts, the outer ones first. */
function usefulAmong(gives: Known['gives'], { document, name }: Route): Known['gives'] {
  if (document === undefined && name !== LOGIN_VALUES)
    return firstOfEach(gives, ({ at, value }) => `${at[0] === 'sent' ? at.join() : ''} ${value}`).slice(
      0,
      GIVES_MAX,
    );
  return gives.toSorted((a, b) => a.at.length - b.at.length).slice(0, 2 * GIVES_MAX);
}

/** It changes the account or a row of its login, stores a token, or changes only the program's memory. */
function mayEndSession({ session, sent, recipe }: Attempt, { roles, logins }: Book): boolean {
  const login = session.at(-1);
  if (login === undefined) return false;
  const table = logins[roles[recipe.role ?? -1]?.login ?? -1]?.table;
  const own = session.flatMap((call) => call.changes.filter(({ name }) => call === login || name === table));
  const tokens = leavesIn({ ...login.result, sent: null } as Json).filter(
    ({ value }) => String(value).length > 40 && isOpaque(value),
  );
  const written = JSON.stringify(sent.changes);
  return (
    sent.changes.some(
      ({ name, key, before }) =>
        before !== undefined &&
        own.some((one) => one.name === name && JSON.stringify(one.key) === JSON.stringify(key)),
    ) ||
    tokens.some(({ value }) => written.includes(String(value))) ||
    !sent.changes.some(({ kind }) => kind === 'record')
  );
}

export function tablesMadeBy({ inserts }: Known): readonly string[] {
  return [...new Set(inserts.map(tableOf))];
}
