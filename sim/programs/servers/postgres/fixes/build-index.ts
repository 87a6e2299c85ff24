import type { UniqueIndex } from '../../../../store.ts';
import type { Query } from '../own-session.ts';
import { errorField, messagesOf, rowsOf } from '../protocol.ts';

/**
 * Builds an index in each schema that has its table, because a program may choose one by its search path.
 * @returns the server's error for each of them; empty: it was built
 */
export function buildIndex(run: Query, { place, statement }: UniqueIndex): readonly string[] {
  const schemas = `SELECT relnamespace::regnamespace FROM pg_class
    WHERE relkind IN ('r', 'p') AND relname = '${place.replaceAll("'", "''")}' ORDER BY oid`;
  return rowsOf(messagesOf(run(schemas))).map(([schema]) => {
    const answer = messagesOf(run(`SET search_path = ${schema}, public; ${statement}`));
    return errorField(answer, 'D') || errorField(answer, 'M');
  });
}
