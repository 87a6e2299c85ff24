/** The usual fixes of a lost update in MongoDB, where a read cannot lock a document. */

export function lostUpdateAdvice(collection: string, field: string): readonly string[] {
  const name = /^\w+$/.test(field) ? field : JSON.stringify(field);
  return [
    `Make the write conditional: ${collection}.updateOne({ _id, ${name}: <value that was read> }, { $set: { ${name}: <new value> } }). If matchedCount is 0, read again or refuse the request.`,
    'Or let MongoDB compute the new value, with an operator such as $inc or $push, and put the check into the filter of that update.',
  ];
}
