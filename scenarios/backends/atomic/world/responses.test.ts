import { expect, test } from 'vitest';
import { responseOf } from './responses.ts';
import type { Request } from '../plan/trial.ts';

const requestTo = (route: string) => ({ route, http: { body: '{}' } }) as Request;

test.each([
  [201, null, '{}', '201', 'succeeded'],
  [409, null, '', '409', 'refused'],
  [200, null, '{"ok":false}', '200', 'refused'],
  [503, null, '', '503', 'failed'],
  [200, null, '{"errors":[{"message":"sold out"}]}', '200 with errors', 'failed'],
  [200, null, '{"data":{"pay":{"errorCode":"DECLINED"}}}', '200 with an error result', 'refused'],
  [200, null, '{"data":{"pay":{"userErrors":[]}}}', '200', 'succeeded'],
  [200, 0, '', 'gRPC OK', 'succeeded'],
  [200, 9, '', 'gRPC 9', 'refused'],
  [200, 14, '', 'gRPC 14', 'failed'],
  [0, null, '', 'no response', 'failed'],
])('HTTP %i, gRPC %s and the body %j are "%s", %s', (status, grpcStatus, body, shown, result) => {
  const call = { id: 1, fromUs: 0, end: { atUs: 1, isOk: true, value: { status, grpcStatus, body } } };
  expect(responseOf(requestTo('POST /graphql pay'), call)).toMatchObject({ status: shown, result });
});

test('outside GraphQL, a field errorCode refuses nothing', () => {
  const value = { status: 201, grpcStatus: null, body: '{"data":{"payment":{"errorCode":"none"}}}' };
  const call = { id: 1, fromUs: 0, end: { atUs: 1, isOk: true, value } };
  expect(responseOf(requestTo('POST /payments'), call).result).toBe('succeeded');
});
