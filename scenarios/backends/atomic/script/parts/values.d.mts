/** The functions that a script and its rehearsal share, so that both check alike. */

export type Values = { readonly [name: string]: string };
export type Place = string | readonly [before: string, after: string];

export interface Response {
  /** `201`, `200 with errors` */
  readonly status: string;
  readonly body: string;
  /** The headers, an empty line, and the body. */
  readonly text: string;
}

export function isSuccess(status: string): boolean;
export function shapeOf(statement: string): string;
export function fill(text: string, values: Values): string;
export function responseOf(
  code: number,
  headers: readonly (readonly [name: string, value: string])[],
  body: string,
): Response;
/** @throws SyntaxError if a body only begins like JSON */
export function valuesAt(response: Response, place: Place): string[];
export function textsOf(
  found: readonly string[],
  read: { readonly isSetOrNot?: true },
  values: Values,
): string[];
export function changeOf(before: readonly string[], after: readonly string[]): string;
export function explains(order: readonly string[], run: readonly string[]): boolean;
