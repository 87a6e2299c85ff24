/** Sections of a result's counters that show whether the properties of a user have run. */

/** Counts the runs that called a handler. Its keys have the id of the property and the handler's kind. */
export const HANDLERS_SECTION = 'handlers';
/** The kinds of observation of the runs in which a handler or a fault has waited in vain. */
export const EMITTED_SECTION = 'emitted';

/** The first space of a key ends the id of its property. */
export function keyOfProperty(id: string, rest: string): string {
  return `${id.replaceAll(' ', '\u00a0')} ${rest}`;
}

export function propertyAndRest(key: string): readonly [property: string, rest: string] {
  const at = key.indexOf(' ');
  return [key.slice(0, at).replaceAll('\u00a0', ' '), key.slice(at + 1)];
}
