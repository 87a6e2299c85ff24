/** Finds where a client has seen a stored value, such as an id, so that later requests can use it. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { EditCall } from '../../../programs/services/clients/linked-calls.ts';
import { claimsOf, type Reference } from '../../../programs/services/clients/references.ts';
import { valueAt } from '../../../programs/services/clients/response-values.ts';
import type { Call } from './call-log.ts';
import type { Catalog } from './catalog.ts';
import {
  fieldOf,
  isDistinct,
  isOpaque,
  isSame,
  leavesIn,
  mayBeSecret,
  plainName,
  type Plain,
} from './cells.ts';
import { nameAt } from './recipe.ts';
import { referenceTo } from './request.ts';

/** A value that other places have by chance counts only under the name of its column. */
export function linkTo(call: Call, value: Plain, column: string): Reference | undefined {
  // No user sees the row that an edit has changed.
  if ((call.op as Partial<EditCall>).$edit?.where !== undefined) return undefined;
  const places = leavesIn(call.result as Json).flatMap((leaf) =>
    isSame(leaf.value, value) ? [leaf.at] : [],
  );
  const own = plainName(fieldOf(column).replace(/.*\./, ''));
  const named = places.filter((at) => plainName(nameAt(at)) === own);
  const place = named[0] ?? places.find((one) => isDistinct(value) || one[0] === 'sent');
  return place === undefined ? linkToClaim(call, value) : referenceTo(call, place);
}

/** Many logins tell a user its own id only inside the token. */
function linkToClaim(call: Call, value: Plain): Reference | undefined {
  for (const leaf of isDistinct(value) ? leavesIn(call.result as Json) : []) {
    const [claim] = Object.entries(claimsOf(leaf.value)).find(([, own]) => isSame(own, value)) ?? [];
    if (claim !== undefined) return { ...referenceTo(call, leaf.at), claim };
  }
  return undefined;
}

/** A list has other items in another run. A value that the maker has sent finds the right one. */
export function withItem(reference: Reference, reader: Call, maker: Call): Reference {
  const depth = reference.at.findIndex((name) => /^\d+$/.test(name));
  if (depth < 0) return reference;
  const item = leavesIn(valueAt(reader.result, reference.at.slice(0, depth + 1)) as Json);
  const mark = leavesIn(maker.result.sent, ['sent']).find(
    ({ value }) => isDistinct(value) && item.some((leaf) => leaf.value === value),
  );
  return mark === undefined ? reference : { ...reference, item: { depth, has: referenceTo(maker, mark.at) } };
}

/** A row of the set-up may have passwords and keys. Only what names the row may be taken from there. */
export function namesRow(catalog: Catalog, column: string, value: Json): boolean {
  const { isKey = false, isUnique = false } = catalog.columns.get(column) ?? {};
  const isId = isKey && /^([\da-f]{24}|[\da-f]{8}-[\da-f-]{27}|c[a-z\d]{24})$/.test(String(value));
  const isName = isId || ((isKey || isUnique) && !isOpaque(value));
  return (isName && !mayBeSecret(column)) || /^\p{L}{1,3}$/u.test(String(value));
}
