/** The two usual fixes of a lost update in PostgreSQL. */

/** @param field a column, or a path into a column of JSON */
export function lostUpdateAdvice(table: string, field: string): readonly string[] {
  const [name, column] = [table, field.replace(/\..*/, '')].map(quotedIfNeeded);
  return [
    `Make the write conditional: UPDATE ${name} SET ${column} = <new value> WHERE <this row> AND ${column} = <value that was read>. If that changes no row, read again or refuse the request.`,
    'Or lock the row: read it with SELECT … FOR UPDATE, in the same transaction as the write.',
  ];
}

/** PostgreSQL reads a name without quotes in lower case. */
function quotedIfNeeded(name: string): string {
  return /^[a-z_][a-z\d_.]*$/.test(name) && !/^(user|order|group)$/.test(name) ? name : `"${name}"`;
}
