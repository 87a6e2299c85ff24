/** Clients call functions by name. With `openApi()`, the name is a route: `POST /links/{id}`. */

export function isRoute(name: string): boolean {
  return /^[A-Z]+ \//.test(name);
}

/** A name as it stands in a sentence: `pay()`, or the route. */
export function shownCall(name: string): string {
  return isRoute(name) ? name : `${name}()`;
}
