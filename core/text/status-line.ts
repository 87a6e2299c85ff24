/** Joins the start of an HTTP message and its body, for people to read. */

/**
 * Leaves out a body that only repeats the status, as that of Express's `sendStatus(409)` does.
 *
 * @param head `409 Conflict`, or `POST /orders`
 */
export function withBody(head: string, body: string): string {
  const [line, reason] = /^\d{3} (.+)$/.exec(head.trim().toLowerCase()) ?? [];
  const said = body.trim().toLowerCase();
  const isRepeat = said === reason || said === line;
  return (isRepeat ? head : `${head} ${body}`).trim();
}
