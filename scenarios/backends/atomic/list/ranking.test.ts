import { describe, expect, test } from 'vitest';
import { roles } from '../../../../properties/backends/atomic/outcomes.test-support.ts';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { atomicCalls, calls, postgres, scenario, services } from '../../index.ts';
import { LeftOutLog } from '../plan/caps.ts';
import { settingsOf } from '../plan/options.ts';
import { taskOf, type TaskOf } from '../plan/task.ts';
import { RecordedSteps } from '../recorded-steps.test-support.ts';
import { withoutTrials, type Operation } from '../requests/operations.ts';
import { withFewCalls } from '../few-calls.test-support.ts';
import { hazardsIn } from '../survey/hazards.ts';
import { batchesOf, rankedSubjects } from './batches.ts';

const routeIn = (text: string) => /\/(\w+)/.exec(text)?.[1];

describe('the list of recorded routes', () => {
  /** The statements of each route. The routes with a mistake come last here and in the alphabet. */
  const routes = {
    addTag: [
      "SELECT 1 FROM tags WHERE name = 'a'",
      "INSERT INTO tags VALUES ('a') ON CONFLICT DO NOTHING RETURNING 1",
    ],
    comment: ["INSERT INTO comments VALUES ('a')"],
    lockedVote: ['SELECT n FROM polls WHERE id = 1 FOR UPDATE', 'UPDATE polls SET n = 1 WHERE id = 1'],
    signUp: ["SELECT 1 FROM users WHERE name = 'a'", "INSERT INTO users VALUES ('a')"],
    visit: ['SELECT n FROM pages WHERE id = 1', 'UPDATE pages SET n = 1 WHERE id = 1'],
  };
  const uniqueKeys = new Map([['db/tags', [['name']]]]);

  function operationOf(call: string, statements: readonly string[]): Operation {
    const recorded = new RecordedSteps('db', 'database');
    for (const text of statements) {
      const done = `${text.split(' ')[0]!.replace('INSERT', 'INSERT 0')} 1`;
      recorded.add('postgres', text, {
        kind: 'statementRan',
        session: 's',
        done,
        rows: [],
        inTransaction: false,
      });
    }
    const steps = recorded.steps.answered;
    const reads = steps.flatMap((step) => step.reads);
    const writes = steps.flatMap((step) => step.writes);
    const request = { client: 0, route: `POST /${call}`, call, op: { f: call } };
    const position = { call: 0, request: 0 };
    return {
      name: request.route,
      instances: [{ request, position, fields: new Map(), hasSucceeded: true }],
      samples: [{ request, start: { ...position, then: [] }, expected: { status: '200', writes: true } }],
      hazards: hazardsIn(steps, uniqueKeys).map(({ area }) => area),
      statements: steps,
      lookups: reads,
      reads,
      writes,
      usual: writes,
      steps: steps.length,
      writingSteps: 1,
      unique: [],
      checksUnique: false,
      hasJobs: false,
      usesMemory: false,
      events: 20,
      quietUs: 0,
      quickUs: 0,
    };
  }

  function entries() {
    const operations = Object.entries(routes).map(([call, statements]) => operationOf(call, statements));
    const survey = {
      ...withoutTrials([]),
      operations,
      roles: roles({ read: operations.flatMap(({ reads }) => reads) }),
    };
    const subjects = rankedSubjects(survey, settingsOf({ skip: ['half-done'] }, []), new LeftOutLog());
    return batchesOf(subjects, survey).flat();
  }

  test('a check without a unique index and a read without a lock come first', () => {
    const first = entries().slice(0, 2);
    expect(first.map(({ name }) => routeIn(name))).toEqual(['signUp', 'visit']);
  });

  test('each route gets its most promising case before any gets all its cases', () => {
    const names = Object.keys(routes);
    const wide = entries().slice(0, names.length);
    const deep = entries().slice(names.length);
    expect(wide.map(({ depth }) => depth)).not.toContain('all');
    expect(deep.map(({ name, depth }) => [routeIn(name), depth]).sort()).toEqual(
      names.map((name) => [name, 'all']),
    );
  });
});

/** Both routes check a name before they add it, but only the table of tags has a unique index. */
const files = {
  'schema.sql': 'CREATE TABLE tags (name text UNIQUE); CREATE TABLE users (name text);',
  'api.mjs': `import { createServer } from 'node:http';
    import pg from 'pg';
    const pool = new pg.Pool({ host: 'db', user: 'app' });
    const hasRows = async (text) => (await pool.query(text)).rowCount > 0;
    createServer(async ({ url }, response) => {
      const table = url === '/addTag' ? 'tags' : 'users';
      const isAdded =
        !(await hasRows('SELECT 1 FROM ' + table + " WHERE name = 'a'")) &&
        (await hasRows('INSERT INTO ' + table + " VALUES ('a') ON CONFLICT DO NOTHING"));
      response.writeHead(isAdded ? 200 : 409).end();
    }).listen(80);`,
  'client.mjs': `const post = (name) => async () => (await fetch('http://api/' + name, { method: 'POST' })).text();
    export const addTag = post('addTag'), signUp = post('signUp');`,
};

test('in a run, the unique indexes of the database decide the order, and a race gets a short repro', async () => {
  const from = projectWith(files);
  const world = scenario({
    name: 'site',
    clients: 2,
    process: services(
      { db: postgres({ schema: `${from}/schema.sql` }), api: './api.mjs' },
      { from, client: './client.mjs' },
    ),
    workload: withFewCalls(calls({ addTag: {}, signUp: {} })),
    properties: [atomicCalls()],
  });
  const { subjects } = taskOf(await inMacrotask(() => world.plan(1))) as TaskOf<'subjects'>;
  expect(subjects.map(({ name, depth }) => `${routeIn(name)} ${depth}`)).toEqual([
    'signUp case',
    'addTag case',
    'signUp all',
    'addTag all',
  ]);

  // A repro has only the earlier calls that its trial needs, and shows the race again.
  const { runs } = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  expect(runs!.map(({ result }) => routeIn(result.findings[0]!.message))).toEqual(['signUp']);
  const { plan, result } = runs![0]!;
  expect(JSON.stringify((taskOf(plan) as TaskOf<'trial'>).walk)).not.toContain('addTag');
  const again = await inMacrotask(() => runSeed(world, 1, { plan, withTimeline: false }));
  expect(again).toMatchObject({ hash: result.hash, findings: result.findings });
});
