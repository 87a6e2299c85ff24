import assert from 'node:assert';
import { exec } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { held, hold, protocols, proxy, release, startProxy } from './proxy.mjs';
import { race } from './race.mjs';
import { changeOf, explains, fill, isSuccess, responseOf, shapeOf, textsOf, valuesAt } from './values.mjs';

const values = { secret: `Aa1-${randomUUID().slice(-12)}` };
let requestMs = 0;
const urlOf = (server) => values[`RACE_${server.toUpperCase()}_URL`];
const say = (text) => console.log(text.replace(/(?!\n)\p{C}/gu, ' '));

function end(code, text) {
  release();
  say(text);
  process.exit(code);
}

async function send({ to, headers = {}, body, encoding }) {
  const [method, url] = fill(to, values).split(' ');
  const options = { method, redirect: 'manual', signal: AbortSignal.timeout(30_000) };
  options.headers = Object.entries(headers).map(([name, value]) => [name, fill(value, values)]);
  const response = await fetch(url, { ...options, body: body && Buffer.from(fill(body, values), encoding) });
  assert(response.status !== 429 || race.expected.flat().includes('429'), `${to} has met a rate limit.`);
  return responseOf(response.status, [...response.headers], await response.text());
}

async function read({ server, query, at, ...request }) {
  if (server) return textsOf(await protocols[server].query(urlOf(server), query, values), request, values);
  const response = await send(request);
  assert(!/^(5|401)/.test(response.status), `${request.to} got ${response.status}.`);
  return textsOf(valuesAt(response, at), request, values);
}

/** Makes the state in which a run begins. Returns a function that tells what has changed since. */
async function prepare() {
  if (flags.reset) await promisify(exec)(flags.reset);
  const logins = flags.reset || !values.new ? race.logins : [];
  values.new = String(randomInt(1e6, 1e7));
  for (const { keep = {}, mayFail, ...request } of [...logins, ...race.earlier]) {
    const response = await send(request);
    for (const [name, at] of Object.entries(keep)) values[name] = valuesAt(response, at)[0];
    const hasWorked = isSuccess(response.status) && Object.keys(keep).every((name) => values[name]);
    assert(hasWorked || mayFail, `${request.to} got ${response.status} ${response.body.slice(0, 200)}`);
    await sleep(race.waitMs);
  }
  const readAll = () => sleep(race.waitMs).then(() => Promise.all(race.reads.map(read)));
  const before = await readAll();
  return async (statuses) => [...statuses, ...(await readAll()).map((now, i) => changeOf(before[i], now))];
}

/** Returns the run of both requests, that of the first alone, and the statements of the first. */
async function inOrder(first) {
  const [look, statuses, seen, beganMs] = [await prepare(), ['-', '-'], [], Date.now()];
  proxy.onStatement = (statement) => seen.push(shapeOf(statement));
  statuses[first] = (await send(race.pair[first])).status;
  requestMs = Math.max(requestMs, Date.now() - beganMs);
  const [alone, statements, expected] = [await look(statuses), [...seen], race.expected[first]];
  statuses[1 - first] = (await send(race.pair[1 - first])).status;
  // A fix may refuse the second request.
  const fits = (one, i) => isSuccess(one) === isSuccess(expected[i]) || (i !== first && /^4(?!01)/.test(one));
  assert(statuses.every(fits), `With ${'AB'[first]} first, A and B got ${statuses}, and not ${expected}.`);
  return [await look(statuses), alone, statements];
}

/** Holds a statement of A, or its result, while B runs. Null: A did not send it, or both were refused. */
async function together({ before, after, nth }) {
  let [look, seen, isOver] = [await prepare(), 0, false];
  // A background job may send the same statement. So all of them wait, until that of A must be among them.
  proxy.onStatement = (statement, client, server) => {
    if (shapeOf(statement).startsWith(before ?? after) && ++seen >= nth) hold(before ? server : client);
  };
  const a = send(race.pair[0]).finally(() => (isOver = true));
  while (held.length === 0 && !isOver) await sleep(10);
  await sleep(race.waitMs + requestMs);
  proxy.onStatement = () => {};
  const b = held.length > 0 ? send(race.pair[1]) : a;
  // B may wait for a lock that A has.
  await Promise.race([b.then(() => sleep(race.waitMs)), sleep(1_000 + race.waitMs + requestMs)]);
  const wasHeld = held.length > 0 && (race.hasJobs || !isOver);
  release();
  const statuses = [(await a).status, (await b).status];
  if (wasHeld) say(`B ran while A was held ${before ? 'before' : 'after'} ${(before ?? after).slice(0, 70)}`);
  return wasHeld && statuses.some(isSuccess) ? look(statuses) : null;
}

process.on('uncaughtException', ({ message, cause }) => end(2, `Error: ${message} ${cause?.message ?? ''}`));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => end(2, 'Interrupted.'));
const options = { yes: { type: 'boolean' }, 'allow-remote': { type: 'boolean' }, reset: { type: 'string' } };
const flags = parseArgs({ options }).values;
const lines = [...race.logins, ...race.earlier, ...race.pair].map(({ to, body = '' }) => `  ${to} ${body}`);
say([race.finding, '', 'It sends, in several runs:', ...lines, '', ...race.notes, ''].join('\n'));
for (const [name, about, usual] of race.variables) say(`${name}: ${about} (${usual ?? 'required'})`);
if (!flags.yes) end(2, '\nNothing was sent. These requests write data, so they need --yes.');
assert(flags.reset || !race.needsReset, '--reset is missing.');
for (const [name, , usual] of race.variables) {
  assert((values[name] = process.env[name] || (usual && fill(usual, values))), `${name} is not set.`);
  const host = name.includes('_URL') && !flags['allow-remote'] ? new URL(values[name]).hostname : '[::1]';
  assert(/^(localhost|127(\.\d+){3}|\[::1\])$/.test(host), `The host ${host} needs --allow-remote.`);
}

const protocol = protocols[race.server];
say(`\nStart the application with ${startProxy(values.RACE_PROXY_URL, urlOf(race.server), protocol)}`);
say('Waiting for its connection. If it connects only when needed, send it a request.');
while (!((await send(race.probe).catch(() => null)) && proxy.hasClient)) await sleep(500);
const [[forwards, onlyA, statements], [backwards, onlyB]] = [await inOrder(0), await inOrder(1)];
const isRace = (run) => run && ![forwards, backwards, onlyA, onlyB].some((order) => explains(order, run));
let run = await together(race.hold);
// A fix often removes that statement, or only moves the race.
for (const [i, before] of statements.entries()) {
  const nth = statements.slice(0, i + 1).filter((other) => other.startsWith(before)).length;
  if (!isRace(run) && protocol.writes.test(before)) run = (await together({ before, nth })) ?? run;
}
assert(run, 'No overlap was forced: no statement of A could be held, or both requests were refused.');
const labels = ['response to A', 'response to B', ...race.reads.map(({ label }) => label)];
const rowOf = (i) => ({ together: run[i], 'A then B': forwards[i], 'B then A': backwards[i] });
console.table(Object.fromEntries(labels.map((label, i) => [label, rowOf(i)])));
end(isRace(run) ? 1 : 0, isRace(run) ? 'The race has happened: neither order gives this.' : 'No race.');
