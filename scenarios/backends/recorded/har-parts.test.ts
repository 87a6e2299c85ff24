import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { fieldsOf } from '../../programs/services/journeys/fields.ts';
import { entry } from './entry.test-support.ts';
import { checkLevels, exchangesOf } from './har.ts';
import { selected } from './select.ts';

const { request, response } = entry('POST /notes?page=2');
const read = (sent: object, got: object = {}, folder?: string) =>
  exchangesOf([{ request: { ...request, ...sent }, response: { ...response, ...got } }], folder)[0]!;
const pairs = (all: object) => Object.entries(all).map(([name, value]) => ({ name, value }));

test('the parts that stand only in lists are read, and the others are not doubled', () => {
  const one = read(
    {
      headers: pairs({ Cookie: 'a=1', 'Content-Type': 'multipart/form-data' }),
      queryString: pairs({ page: '2', folder: 'my home' }),
      cookies: pairs({ a: '1', lang: 'en' }),
      postData: { mimeType: 'multipart/form-data', params: pairs({ title: 'milk' }) },
    },
    { cookies: pairs({ sid: 'abc' }), redirectURL: '/done' },
  );
  expect(fieldsOf(one.request).map(({ names, value }) => `${names.join()}=${value}`)).toEqual([
    '=notes',
    'page=2',
    'folder=my home',
    'a=1',
    'lang=en',
    'title=milk',
  ]);
  expect(one.response.headers.slice(0, 2)).toEqual([
    ['set-cookie', 'sid=abc'],
    ['location', '/done'],
  ]);
});

test('cookies that Safari has joined are split, but not at the comma of a date', () => {
  const cookies = ['a=1; Expires=Wed, 21 Oct 2031 07:28:00 GMT', 'b=2,c=3; Path=/', 'd=4'];
  const { headers } = read({}, { headers: pairs({ 'Set-Cookie': cookies.join(', ') }) }).response;
  expect(headers.slice(0, -1).map(([, value]) => value)).toEqual(cookies);
});

test('a body comes from a file only if that is in the folder of the recording', () => {
  const outer = folderWith({ 'in/parts/a.json': '"milk"', 'secret.json': '"no"' });
  const folder = join(outer, 'in');
  symlinkSync(outer, join(folder, 'link'), 'junction');
  const bodyIn = (_file: string) => {
    const one = read({ postData: { text: '', _file } }, {}, folder);
    return one.losses?.[0] ?? one.request.body;
  };
  const outside = expect.stringContaining('is outside the folder');
  expect(
    ['parts/a.json', '../secret.json', 'link/secret.json', join(outer, 'secret.json')].map(bodyIn),
  ).toEqual(['"milk"', outside, outside, outside]);
  expect(['none', 'parts'].map(bodyIn)).toEqual([
    'the request body, because its file none cannot be read (ENOENT)',
    'the request body, because its file parts is no regular file',
  ]);
});

test('a body that the tool has not saved is named', () => {
  expect(read({ bodySize: 9 }, { content: { size: 9 } }).losses).toHaveLength(2);
});

test('streams are left out by name', () => {
  const entries = [
    entry('GET wss://shop.example.com/live'),
    entry('GET /live', undefined, {}, { status: 101 }),
    entry('GET /events', undefined, {}, { given: { 'content-type': 'text/event-stream' } }),
  ];
  expect(Object.fromEntries(selected(exchangesOf(entries)).leftOut)).toEqual({
    WebSockets: 2,
    'streams of events': 1,
  });
});

test('a body with too many levels is refused, and a text with as many is only a text', () => {
  const deep = `${'{"a":['.repeat(50_000)}${']}'.repeat(50_000)}`;
  expect(() => checkLevels('a.har', [read({ postData: { text: deep } })])).toThrow(
    'a.har: the request body of POST /notes has more than 1,000 levels.',
  );
  expect(fieldsOf(read({ postData: { text: JSON.stringify({ deep }) } }).request)).toHaveLength(3);
});
