/** Reads the operation of a request of GraphQL. */
import { createRequire } from 'node:module';
import type * as GraphQl from 'graphql';

export interface GraphQlOperation {
  readonly isQuery: boolean;
  /** The name of its first field, and the name under which the response has that. */
  readonly field: string;
  readonly alias: string;
}

const require = createRequire(import.meta.url);

/** @param body of a request: one operation as JSON, or a batch. @returns none if it is no GraphQL */
export function graphQlOperationsIn(body: string): readonly GraphQlOperation[] {
  if (!body.includes('"query"')) return [];
  try {
    const sent = [JSON.parse(body)].flat() as readonly { query?: unknown; operationName?: unknown }[];
    const operations = sent.map(({ query, operationName }) => operationOf(query, operationName));
    return operations.every((operation) => operation !== undefined) ? operations : [];
  } catch {
    return [];
  }
}

/** @param name chooses among several operations. Undefined: the text is no document with an operation */
export function operationOf(document: unknown, name?: unknown): GraphQlOperation | undefined {
  if (typeof document !== 'string' || !document.includes('{')) return undefined;
  const definitions = definitionsOf(document);
  const operations = definitions.filter(
    (definition) => 'operation' in definition && 'selectionSet' in definition,
  );
  const chosen = operations.find((operation) => operation.name?.value === name) ?? operations[0];
  const fields = [chosen, ...definitions].flatMap((definition) =>
    definition !== undefined && 'selectionSet' in definition ? definition.selectionSet.selections : [],
  );
  const first = fields.find((selection): selection is GraphQl.FieldNode => selection.kind === 'Field');
  if (chosen === undefined || first === undefined) return undefined;
  return {
    isQuery: chosen.operation === 'query',
    field: first.name.value,
    alias: (first.alias ?? first.name).value,
  };
}

function definitionsOf(document: string): readonly GraphQl.DefinitionNode[] {
  // Most scenarios never need the parser.
  const { parse } = require('graphql/language/parser.js') as typeof GraphQl;
  try {
    return parse(document, { noLocation: true }).definitions;
  } catch {
    return [];
  }
}
