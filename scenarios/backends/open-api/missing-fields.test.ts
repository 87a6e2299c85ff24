import { expect, test } from 'vitest';
import { ApiDocument } from './document.ts';
import { withFieldsFrom } from './missing-fields.ts';
import { routesOf } from './routes.ts';

function schemaWith(own: object, other: object, type = 'application/json') {
  const documentOf = (schema: object) => {
    const paths = { '/a': { post: { requestBody: { content: { [type]: { schema } } } } } };
    return ApiDocument.inText(JSON.stringify({ paths, empty: { type: 'object', properties: {} } }), 'test');
  };
  const document = documentOf(own);
  return withFieldsFrom(documentOf(other), document, routesOf(document))[0]!.body!.schema;
}

const having = (name: string, schema = {}) => ({ properties: { [name]: schema } });

test('only a body of JSON without fields gets those of the second document', () => {
  expect(schemaWith({ $ref: '#/empty' }, having('b'))).toEqual(having('b'));
  expect(schemaWith(having('a'), having('b'))).toEqual(having('a'));
  expect(schemaWith({}, having('b'), 'text/plain')).toEqual({});
});

test('a reference in such a field is refused', () => {
  expect(() => schemaWith({}, having('b', { $ref: '#/empty' }))).toThrow('a field of POST /a has a $ref');
});
