import { expect, test } from 'vitest';
import { graphQlOperationsIn } from './graphql.ts';

const TWO = 'query Look { cart { id } } mutation Pay { paid: pay { id } }';

test.each([
  [{ query: '{ cart { id } }' }, [{ isQuery: true, field: 'cart', alias: 'cart' }]],
  [{ query: '# query\nmutation { pay }' }, [{ isQuery: false, field: 'pay', alias: 'pay' }]],
  [{ query: TWO, operationName: 'Pay' }, [{ isQuery: false, field: 'pay', alias: 'paid' }]],
  [{ query: 'fragment F on Mutation { pay } mutation { ...F }' }, [{ isQuery: false, field: 'pay' }]],
  [
    [{ query: '{ cart }' }, { query: 'mutation { pay }' }],
    [{ isQuery: true }, { isQuery: false }],
  ],
  [{ query: 'red shoes' }, []],
  [{ query: { match: 'shoes' } }, []],
])('%j', (body, operations) => expect(graphQlOperationsIn(JSON.stringify(body))).toMatchObject(operations));
