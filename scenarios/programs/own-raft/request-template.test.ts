import { expect, test } from 'vitest';
import { parseTemplate } from './request-template.ts';

const json = { 'content-type': 'application/json' };
const form = { 'content-type': 'application/x-www-form-urlencoded' };
const put = { method: 'PUT', path: '/kv/$key', body: '{"v":"$value"}', headers: json };

test.each([
  ['PUT /kv/$key {"v":"$value"}', { ...put, port: null }],
  ['put http://localhost:3001/kv/${key} {"v":"${value}"}', { ...put, port: 3001 }],
  ['PUT http://<leader>:3001/kv/$key HTTP/1.1 {"v":"$value"}', { ...put, port: 3001 }],
  [
    `curl -sX PUT localhost:80/kv/$key \\\n -H 'Content-Type: application/json' -d '{"v":"$value"}' | jq`,
    put,
  ],
  [`$ curl -XPUT --json '{"v":"$value"}' 127.0.0.1/kv/$key`, put],
  ['curl node1:80/set -d k=$key -d v=$value', { method: 'POST', body: 'k=$key&v=$value', headers: form }],
  ['curl -X PUT http://<leader>:8001/$key -d $value', { path: '/$key', body: '$value', port: 8001 }],
  ['curl -X PUT localhost:$PORT/$key -d $value', { path: '/$key', port: null }],
  ['curl -L http://a/set?k=$key&v=$value', { method: 'GET', path: '/set?k=$key&v=$value', body: null }],
  [
    'curl -G http://a/set -d v=$value -u me:pw',
    { path: '/set?v=$value', headers: { authorization: 'Basic bWU6cHc=' } },
  ],
])('the write %s is understood', (text, template) => {
  expect(parseTemplate('write', text)).toMatchObject(template);
});

test('a read needs no method', () => {
  expect(parseTemplate('read', 'http://localhost:80/kv/$key')).toMatchObject({
    method: 'GET',
    path: '/kv/$key',
  });
});

test.each([
  ['PUT /kv/ {"v":""}', 'has no $value'],
  ['/kv/$key/$value', 'has no method'],
  ['GET /kv/$key $value', 'has a body, which a GET cannot have'],
  ['PUT https://a/kv/$value', 'uses HTTPS'],
  ['curl -F v=$value http://a/', 'has the option -F of curl'],
  ['curl -d @body.json http://a/$value', 'reads its body from a file'],
  ['curl localhost/$value -d ${', 'a shell cannot read'],
  ['curl -d v=$value', 'without a URL'],
  ['curl --json {v:$value} http://a/', 'is not JSON'],
])('the write %s is refused: it %s', (text, reason) => {
  expect(parseTemplate('write', text)).toContain(reason);
});
