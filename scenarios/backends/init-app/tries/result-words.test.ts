import { expect, test } from 'vitest';
import type { Failure, SeenProgram } from '../../../programs/try-start/contract.ts';
import { appOf, needing } from '../project.test-support.ts';
import { scenarioText } from '../scenario-text.ts';
import { failureOf, lineToEdit } from './result-words.ts';
import type { Tried } from './tried.ts';

const EXAMPLE = 'DATABASE_URL=postgres://localhost/shop\nTRACER=collector\nLICENCE_KIND=free\nREGION=';

function failedWith(
  lines: readonly string[],
  seen: Partial<SeenProgram> = {},
  more: Partial<Failure> = {},
): Tried {
  const program = {
    name: 'api',
    reached: ['db'],
    refusedLogins: [],
    unreachable: [],
    missing: [],
    printed: [],
    ...seen,
  };
  return {
    app: appOf({ '.env.example': EXAMPLE }, needing('pg')),
    programs: [program],
    failure: { program: 'api', lines, isRefusal: false, ...more },
    responses: [],
    columns: ['public.boats.name'],
  } as unknown as Tried;
}

test.each<[string, Partial<SeenProgram>, Partial<Failure>, string | undefined]>([
  ['api threw: Error: REGION is required', {}, {}, "// REGION: '',"],
  [
    'api threw: Error: getaddrinfo ENOTFOUND collector',
    { unreachable: ['collector'] },
    {},
    "TRACER: 'collector',",
  ],
  ['api threw: error: relation "users" does not exist', { missing: ['users'] }, {}, 'db: postgres(),'],
  ['The setting ssl of postgres() is empty.', {}, { program: undefined, isRefusal: true }, 'db: postgres(),'],
  ['api threw: Error: no licence of this kind: free', {}, {}, undefined],
  [
    'api threw: TypeError: x is not a function',
    { missing: ['users'], unreachable: ['collector'] },
    {},
    undefined,
  ],
  ['api threw: Error: connect ECONNREFUSED 10.0.0.1:5432', { unreachable: ['db:5432'] }, {}, undefined],
  ['api did not listen.', { printed: ['TRACER is on'] }, { isIdle: true }, undefined],
])('the line to edit after "%s"', (message, seen, more, expected) => {
  const tried = failedWith([message], seen, more);
  const text = scenarioText(tried.app, 'stormglass');
  const line = lineToEdit(tried, text);
  expect(line && text.split('\n')[line - 1]?.trim()).toBe(expected);
});

test('a failed start has its facts, and no advice that ignores the error', () => {
  const facts = [
    'api left a rejection unhandled: Error: connect ECONNREFUSED',
    'db:5432 refused its last connection.',
  ];
  const advice = [
    'Node ends a program that leaves a rejection unhandled.',
    'try: await the promise, or catch it',
  ];
  expect(failureOf(failedWith([...facts, ...advice]), [])).toEqual(facts);
});
