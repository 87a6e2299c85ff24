/**
 * An area is a table, a collection, a group of keys such as `cart:*`, or all that an outside service has got.
 * Its name begins with that of its service: `db/orders`. Steps and changes meet in these names.
 */
import { nameOfKey, nameOfTable } from '../../core/text/shapes.ts';
import { isWritingRoute } from '../suspicions/writes.ts';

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
  if (area === any) return areas.some((one) => one.startsWith(area.slice(0, -ANY_TABLE.length)));
  return areas.includes(area) || areas.includes(any);
}

export function common(some: readonly string[], others: readonly string[]): readonly string[] {
  return some.filter((area) => isAmong(area, others));
}

/** Guesses from its name whether an area is an audit log or the like. */
export function isLog(area: string): boolean {
  return /audit|(?<!cata|b|dia)logs?\b|log_|event|histor|activit|metric|analytic/.test(shownArea(area));
}

/** Outside services take a POST for these, too, and keep nothing. */
const COMPUTES =
  /verif|validat|calculat|estimat|embedding|completion|translat|geocod|moderat|classif|predict|convert|\b(rates|score|oauth2?)\b/i;

/** @param route of a request to an outside service */
export function changesOutside(route: string): boolean {
  return isWritingRoute(route) && !(route.startsWith('POST') && COMPUTES.test(route));
}
