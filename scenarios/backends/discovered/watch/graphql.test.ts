import { buildSchema, graphqlSync, parse, validate } from 'graphql';
import { expect, it } from 'vitest';
import { INTROSPECTION, routesOfSchema } from './graphql.ts';

const schema = buildSchema(`
  enum Size { SMALL LARGE }
  input Line { count: Int!, size: Size, parts: [Line!] }
  type Person { id: ID!, friend: Person, photo(width: Int!): String }
  type Order { id: ID!, buyer: Person! }
  type Refusal { id: Int }
  union Outcome = Order | Refusal
  type Query { order(id: ID!): Order, count: Int }
  type Mutation { place(lines: [Line!]!, copies: Int! = 1): Outcome! }
`);

it('gives a valid operation for each mutation and query', () => {
  const routes = routesOfSchema('/graphql', JSON.stringify(graphqlSync({ schema, source: INTROSPECTION })));
  expect(routes.map(({ operation, isQuery }) => [operation, isQuery])).toEqual([
    ['place', undefined],
    ['order', true],
    ['count', true],
  ]);
  const bodies = routes.map(({ shape }) => shape!.properties!['body']!.properties!);
  const texts = bodies.map(({ query }) => query!.enum![0] as string);
  expect(texts.flatMap((text) => validate(schema, parse(text)))).toEqual([]);
  expect(texts[1]).toBe('query order($id: ID!) { order(id: $id) { __typename id buyer { __typename id } } }');
  const line = { properties: { count: { type: 'integer' }, size: { enum: ['SMALL', 'LARGE'] } } };
  expect(bodies[0]!['variables']).toMatchObject({
    required: ['lines'],
    properties: { lines: { items: line } },
  });
});

it('gives no routes for another answer', () => {
  for (const body of ['<html>', '{"errors":[]}', null]) expect(routesOfSchema('/graphql', body)).toEqual([]);
});
