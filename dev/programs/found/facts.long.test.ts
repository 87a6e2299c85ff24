/** The facts that prove the cause of each mistake. The terminal must show them, in at most 25 steps. */
import { expect, test } from 'vitest';
import { firstExplained, scenarioOf } from './found.test-support.ts';

const services: [service: string, facts: RegExp[], from?: number][] = [
  [
    'coupons',
    [
      /duplicate key .* ROLLBACK → ROLLBACK \(coupons.ts:15/,
      /api has 5 connections to db open, made at coupons.ts:6; .* last used at coupons.ts:15/,
      /for query \(pg-pool\/index.js:\d+\), awaited at coupons.ts:23/,
      /The failure needs no race between calls, and no fault/,
    ],
  ],
  [
    'flags',
    [
      /HGETALL (flags:\w+) → .*HSET \1 .*EXEC → 1 0.*SUBSCRIBE changes/,
      /in which first redis ran HGETALL .*flag-store.ts:15\), then redis ran MULTI; HSET .*, and then redis ran SUBSCRIBE .*flag-store.ts:16/,
    ],
  ],
  [
    'invitations',
    [
      /XACK meetings invites \S+ → 1 \(worker.ts:30.* worker crashed/,
      /in which worker crashed after it sent .* and before it sent POST \/send .*\(mailer.ts:5\)/,
      /worker was waiting for a timer .*mailer.ts:\d+.* when it crashed/,
    ],
  ],
  [
    'likes',
    [
      /SUBSCRIBE likes .* redis (crashed|lost power).* SUBSCRIBE likes/,
      /PUBLISH likes .* XADD inbox .* XADD inbox .*This was the second time/,
      /notifier has 2 listeners for 'message' on one emitter, added at bus.ts:8/,
    ],
  ],
  [
    'notes',
    [
      /(\[\w\]) api got from client-\d: POST \/notes \S+ \[x-tenant: (\w+)\].* \1 redis answered api: HSET (?!\2)\w+:notes/,
      /api got POST \/notes .* before api sent HSET .*\(store.ts:8\)/,
    ],
  ],
  [
    'thumbnails',
    [
      /resizer got from api on connection 1 by WebSocket: \{"id":1,"method":"resize"|which never got it: \{"id":1/,
      /resizer crashed.* connection 1 from api \(WebSocket\)/,
      /a promise made at rpc.ts:26, awaited at api.ts:11/,
    ],
  ],
  [
    'lamps',
    [
      /lamps ran a timer of 500 ms \(server.js:19/,
      /The failure needs no race between calls, and no fault: .* with no call at all/,
      /^(?!.*(trigger|UPDATE lamps))/,
    ],
  ],
  [
    'invoices',
    [
      /let lock:invoices expire/,
      /GET last-invoice → (\w+) .* GET last-invoice → \1 .* SET last-invoice/,
      // Several orders swap within the same millisecond, so the condition may name any of them.
      /The scenario failed in (\d+) of \1 runs in which (first .*, then )?redis ran .* for call B .*( before|, and then) redis ran .* for call A/,
    ],
  ],
  [
    'mails',
    [
      /POST \/messages .* (crashed|lost power).* POST \/messages .*This was the second time/,
      /after it sent POST \/messages .* and before it sent XACK .*\(worker.ts:18\)/,
    ],
  ],
  [
    'orders',
    [
      /POST \/parcels .*The stub executed it, and (answered late|lost the response)/,
      /POST \/parcels .*This was the second time/,
      /in 0 of 8 in which warehouse responded normally/,
    ],
  ],
  [
    'points',
    [
      /\(connection 1, in a transaction\): SELECT points .* → \(0\)/,
      /\(connection 2, in a transaction\): SELECT points .* → \(0\)/,
      /\[A\] db answered points[^:]*: SELECT points .* → \(0\)/,
      /\[B\] db answered points[^:]*: SELECT points .* → \(0\)/,
      /db ran SELECT points .*\(points.ts:14\) before db answered COMMIT for call \w \(points.ts:21\)/,
    ],
  ],
  [
    'stale',
    [
      /shop met TimeoutError/,
      /catalog got from shop, sent at [\d.]+ s: PUT \/\w+ .* shop never got this response/,
      /that run passes .* DEL/,
    ],
    34,
  ],
];

/** The short form says the cause in its own words. These facts take the place of those about the cause. */
const shortCauses: { readonly [service: string]: RegExp } = {
  flags:
    /A race in which first redis ran HGETALL .*:15\), then redis ran MULTI; HSET .*, and then redis ran SUBSCRIBE .*:16/,
  invitations: /The run fails when worker crashes between worker.ts:30 and mailer.ts:5/,
  mails: /The run fails when worker-\d crashes between worker.ts:12 and worker.ts:18/,
  orders: /It passed when warehouse responded normally/,
};
/** Their facts need more than ten steps, or the closest passing run. */
const needMore = ['invoices', 'likes', 'stale'];

test.each(services)('%s', async (service, facts, from) => {
  const { timeline, firstTimeline, terminal, short, shortLines } = await firstExplained(
    await scenarioOf(service),
    from,
  );
  expect(
    facts.filter((fact) => !fact.test(terminal)),
    terminal,
  ).toEqual([]);
  const isOfCause = ({ source }: RegExp) => /in which|after it sent/.test(source);
  // A step that the short form must cut loses its connection first.
  const isOfConnection = ({ source }: RegExp) => source.includes('in a transaction');
  const inShort = needMore.includes(service)
    ? []
    : facts
        .filter((fact) => !isOfConnection(fact))
        .map((fact) => (isOfCause(fact) ? shortCauses[service]! : fact));
  expect(
    inShort.filter((fact) => !fact.test(short)),
    short,
  ).toEqual([]);
  // Thirty, and the further lines of the deciding step, which is never cut.
  expect(shortLines.length).toBeLessThanOrEqual(33);
  expect(timeline.length).toBeLessThanOrEqual(25);
  expect(firstTimeline.filter(({ decides }) => decides === true)).toEqual([]);
});
