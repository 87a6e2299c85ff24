/**
 * An area is a table, a collection, a group of keys such as `cart:*`, or all that an outside service has got.
 * Its name begins with that of its service: `db/orders`. Steps and changes meet in these names.
 */
import { nameOfKey, nameOfTable } from '../../../core/text/shapes.ts';
import { mayOnlyCompute } from '../../programs/requests/name-hints.ts';
import { isWritingRoute } from '../warnings/writes.ts';

/** A function of a database may use any table. */
const ANY_TABLE = '?';

export function areaOfTable(service: string, name: string): string {
  return `${service}/${nameOfTable(name)}`;
}

export function areaOfAnyTable(service: string): string {
  return `${service}/${ANY_TABLE}`;
}

export function areaOfKey(service: string, key: string): string {
  return `${service}/${nameOfKey(key)}`;
}

export function areaOfOutside(service: string): string {
  return `${service}/`;
}

export function isExternalService(area: string): boolean {
  return area.endsWith('/');
}

/** The area as people know it: `orders`, `cart:*`, or the outside service. */
export function shownArea(area: string): string {
  const slash = area.indexOf('/');
  const name = area.slice(slash + 1);
  return name === '' || name === ANY_TABLE ? area.slice(0, slash) : name;
}

export function isAmong(area: string, areas: readonly string[]): boolean {
  const any = areaOfAnyTable(area.slice(0, area.indexOf('/')));
  if (area === any) return areas.some((listed) => listed.startsWith(area.slice(0, -ANY_TABLE.length)));
  return areas.includes(area) || areas.includes(any);
}

export function common(some: readonly string[], others: readonly string[]): readonly string[] {
  return some.filter((area) => isAmong(area, others));
}

/** @param route of a request to an outside service @param effect as its stub has stated it */
export function changesOutside(route: string, effect?: 'reads' | 'writes'): boolean {
  return isWritingRoute(route, effect) && (effect !== undefined || !mayOnlyCompute(route));
}
