import assert from 'node:assert';
import { exec } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { addressOf, held, hold, protocols, proxy, release, startProxy } from './proxy.mjs';
import { race } from './race.mjs';
import { changeOf, explains, fill, isSuccess, responseOf, shapeOf, textsOf, valuesAt } from './values.mjs';

const values = { secret: `Aa1-${randomUUID().slice(-12)}` };
const urlOf = (server) => values[`RACE_${server.toUpperCase()}_URL`];
const say = (text) => console.log(text.replace(/(?!\n)\p{C}/gu, ' ').replace(/(\?\S*password=)[^&]*/, '$1*'));
const end = (code, text) => (release(), say(text), process.exit(code));
let [requestMs, statementsOfB, lockKeys] = [0, 0, []];

async function send({ to, headers = {}, body, encoding }) {
  const [method, url] = fill(to, values).split(' ');
  const options = { method, redirect: 'manual', signal: AbortSignal.timeout(30_000) };
  options.headers = Object.entries(headers).map(([name, value]) => [name, fill(value, values)]);
  options.body = body && Buffer.from(fill(body, values), encoding);
  const response = await fetch(url, options).catch((error) => assert.fail(`${to}: ${error.cause ?? error}`));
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
    const response = await send(request).finally(() => sleep(race.waitMs));
    for (const [name, at] of Object.entries(keep)) values[name] = valuesAt(response, at)[0];
    const hasWorked = isSuccess(response.status) && Object.keys(keep).every((name) => values[name]);
    assert(hasWorked || mayFail, `${request.to} got ${response.status} ${response.body.slice(0, 200)}`);
  }
  const readAll = () => sleep(race.waitMs).then(() => Promise.all(race.reads.map(read)));
  const before = await readAll();
  return async (statuses) => [...statuses, ...(await readAll()).map((now, i) => changeOf(before[i], now))];
}

/** Returns the run of both requests, that of the first alone, and a hold before each write of the first. */
async function inOrder(first) {
  const [look, got, seen, beganMs] = [await prepare(), ['-', '-'], [], Date.now()];
  proxy.onStatement = (statement) => seen.push(shapeOf(statement));
  got[first] = (await send(race.pair[first])).status;
  requestMs = Math.max(requestMs, Date.now() - beganMs);
  const [alone, writes] = [await look(got), seen.filter((statement) => protocol.writes.test(statement))];
  seen.length = 0;
  got[1 - first] = (await send(race.pair[1 - first])).status;
  // A lock in Redis or MongoDB is taken and given back, so its key is written twice.
  const keys = writes.map((text) => text.split(' ')[1]);
  if (first === 0) [statementsOfB, lockKeys] = [seen.length, keys.filter((key, i) => keys.indexOf(key) < i)];
  // A fix may refuse the second request.
  const fits = (own, old, i) => (isSuccess(own) ? isSuccess(old) : i !== first && /^4(?!01)|err/.test(own));
  const isAsBefore = race.expected[first].every((old, i) => got[i] === old || fits(got[i], old, i));
  assert(isAsBefore, `With ${'AB'[first]} first, A and B got ${got}, and not ${race.expected[first]}.`);
  const nthOf = (text, i) => writes.slice(0, i + 1).filter((other) => other.startsWith(text)).length;
  return [await look(got), alone, writes.map((before, i) => ({ before, nth: nthOf(before, i) }))];
}

/** Holds a statement of A, or its result, while B runs. Returns the run, and how the two have overlapped. */
async function together({ before, after, nth, isOfJob }) {
  let [look, seen, isOverA, isOverB, isQueued] = [await prepare(), 0];
  // A background job may send the same statement. So all of them wait, until that of A must be among them.
  proxy.onStatement = (statement, client, server) =>
    shapeOf(statement).startsWith(before ?? after) && ++seen >= nth && hold(before ? server : client);
  const a = send(race.pair[0]).finally(() => (isOverA = true));
  while (held.length === 0 && !isOverA) await sleep(10);
  await sleep(race.waitMs + requestMs);
  const ofB = [];
  proxy.onStatement = (statement, client, server) => {
    isQueued ||= held.includes(client) || held.includes(server);
    ofB.push({ shape: shapeOf(statement), server, bytes: server.bytesRead });
  };
  const b = send(race.pair[1]).finally(() => (isOverB = true));
  await Promise.race([b.then(() => sleep(race.waitMs)), sleep(1_000 + race.waitMs + requestMs)]);
  // B may only have looked up its user, and then met a lock in memory.
  const locks = (shape) =>
    /for (no key )?update|advisory|^lock/i.test(shape) ||
    lockKeys.includes(/^(?:SET\w*|EVAL|insert|findAndModify) (?!into)(\S+)/.exec(shape)?.[1] ?? null);
  const isDone = isOverB && ofB.length >= (isSuccess((await b).status) ? 1 : Math.max(1, statementsOfB));
  const hasMet = isDone || ofB.some(({ shape, server, bytes }) => locks(shape) || server.bytesRead === bytes);
  const [wasHeld, hasWaited] = [release() > 0 && (isOfJob || !isOverA), !isOverB];
  const got = [(await a).status, (await b).status];
  // B may wait for a lock of A. But it must not wait for A's connection, or until A has a timeout.
  const isForced = wasHeld && got.some(isSuccess) && !(hasWaited && (isQueued || got[0] >= 500));
  if (isForced) say(`A was held ${before ? 'before' : 'after'} ${(before ?? after).slice(0, 70)}: ${got}`);
  return [await look(got), isForced, hasMet];
}

/** Tries the holds until one shows a race. A fix often removes the first one, or only moves the race. */
async function compare(holds) {
  const [[forwards, onlyA, writes], [backwards, onlyB]] = [await inOrder(0), await inOrder(1)];
  const orders = [forwards, backwards, onlyA, onlyB, ['-', '-', ...race.reads.map(() => 'unchanged')]];
  const seesData = orders.some((order) => order.slice(2).some((cell) => cell !== 'unchanged'));
  assert(seesData || !race.changesData, 'The reads see no change. Does the application use this database?');
  let last;
  for (const at of holds ?? [race.hold, ...writes]) {
    const [run, isForced, hasMet] = await together(at);
    const isRace = !orders.some((order) => explains(order, run));
    if (isRace || isForced)
      last = { run, forwards, backwards, isRace, at, hasMet: hasMet && last?.hasMet !== false };
    if (isRace) break;
  }
  return last ?? assert.fail('No overlap was forced. If B shares a connection with A, set RACE_URL_B.');
}

process.on('uncaughtException', ({ message }) => end(2, `Error: ${message}`));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => end(2, 'Interrupted.'));
const options = { yes: { type: 'boolean' }, 'allow-remote': { type: 'boolean' }, reset: { type: 'string' } };
const [flags, protocol] = [parseArgs({ options }).values, protocols[race.server]];
const sent = [race.probe, ...race.logins, ...race.earlier, ...race.pair, ...race.reads];
const lines = sent.map(({ to, body = '', query }) => `  ${to ?? `query ${JSON.stringify(query)}`} ${body}`);
say([race.finding, ...(race.accounts ?? []), '', 'It sends these ({{new}} differs in each run):'].join('\n'));
say([...lines, '', ...race.notes, '', 'It reads these variables (defaults are in brackets):'].join('\n'));
for (const [name, about, usual] of race.variables) say(`${name}: ${about} (${usual ?? 'required'})`);
if (!flags.yes) say('\nYour tables must exist. With --yes, it prints the address for your application.');
if (!flags.yes) end(2, 'Nothing was sent. These requests write data, so they need --yes.');
assert(flags.reset || !race.needsReset, '--reset is missing.');
for (const [name, is, usual] of race.variables) {
  assert((values[name] = process.env[name] || (usual && fill(usual, values))), `${name} is not set: ${is}.`);
  if (name.includes('_URL')) values[name] = addressOf(values[name], name, usual);
  const host = name.includes('_URL') && !flags['allow-remote'] ? new URL(values[name]).hostname : '[::1]';
  assert(/^(localhost|127(\.\d+){3}|\[::1\])$/.test(host), `The host ${host} needs --allow-remote.`);
}
say(`\nStart the application with ${startProxy(values.RACE_PROXY_URL, urlOf(race.server), protocol)}`);
say('Waiting for its connection. If it connects only when needed, send it a request.');
for (const probe of [race.probe, ...race.pair.map(({ to }) => ({ to: `GET ${/\{\{\w+\}\}/.exec(to)}/` }))])
  while (!((await send(probe).catch(() => null)) && proxy.hasClient)) await sleep(500);

const { run, forwards, backwards, isRace, at, hasMet } = await compare();
const labels = ['response to A', 'response to B', ...race.reads.map(({ label }) => label)];
const rowOf = (i) => ({ together: run[i], 'A then B': forwards[i], 'B then A': backwards[i] });
console.table(Object.fromEntries(labels.map((label, i) => [label, rowOf(i)])));
// Others may have changed the data meanwhile.
const isOnlyData = isRace && [forwards, backwards].some((order) => explains(order, run.slice(0, 2)));
const again = isOnlyData && (await compare([at]));
assert(!again || (again.isRace && `${again.run}` === `${run}`), 'A second try has given other data.');
const hasTwo = !race.hasReplicas || values.RACE_URL_B !== values.RACE_URL;
const ask = 'A lock in memory may have stopped it. Start a second instance, and set RACE_URL_B.';
assert(isRace || hasMet || hasTwo, `B never reached the data of A while A was held. ${ask}`);
end(isRace ? 1 : 0, isRace ? 'The race has happened: neither order gives this.' : 'No race.');
