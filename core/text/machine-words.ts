/** The calls of a user's state machine in the user's words. */
import { ellipsized } from './cut-apart.ts';

/** Arguments, results and values are JSON, which is cut at this length. */
export const jsonMax = 160;

/** `transfer({"from":"a","to":"b"})` */
export function callWords({
  name,
  args = '',
}: {
  readonly name: string;
  readonly args?: string | undefined;
}): string {
  return `${name}(${ellipsized(args, jsonMax)})`;
}
