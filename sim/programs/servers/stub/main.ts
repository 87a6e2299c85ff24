/**
 * The program of an HTTP service that others run: it answers as its author's module says, and has the
 * troubles that such services have.
 */
/* eslint-disable no-console -- what it prints is shown in timelines */
import { mkdir, open, readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import { dirname } from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { jsonIn } from '../../../../core/text/plain-data.ts';
import type { Json } from '../../../store.ts';
import { savedList } from '../saved-list.ts';
import { simulator } from '../simulator.ts';
import { syncFolder } from '../sync-folder.ts';
import type { Effect, StubFailure, StubHost } from './host.ts';
import type { Answers, StubRequest } from './routes.ts';
import { findRoute } from './routes.ts';

interface Settings {
  readonly latencyMs: readonly [number, number];
  readonly lateMs: readonly [number, number];
  readonly errors: number;
  readonly lostAnswers: number;
  readonly lateAnswers: number;
  readonly reads?: readonly string[];
}

interface Transpiled {
  readonly __esModule?: boolean;
  readonly default?: Answers;
}

/** The path where assertions read the requests. It has no simulated errors. */
const REQUESTS = '/-/requests';
const ORIGIN = 'http://stub';
const FOLDER = '/var/lib/stub';

const ANSWERS = process.env['STUB_ANSWERS']!;
const settings = JSON.parse(process.env['STUB']!) as Settings;
const { randomFor, failureFor, fails, effectOf } = (simulator()?.host as StubHost | undefined) ?? {
  randomFor: () => Math.random,
  failureFor: (drawn: StubFailure | null) => drawn,
  fails: () => true,
  effectOf: () => undefined,
};
const requests: StubRequest[] = [];
/** `response`: if it was given as JSON. */
const results = new WeakMap<
  StubRequest,
  { readonly status: number; readonly response?: unknown; readonly effect: Effect | undefined }
>();
const starting = start();
simulator()?.showData((isWanted = () => true) =>
  requests
    .filter(({ path }) => isWanted(path))
    .map(({ method, path, body }) => `${method} ${path} ${JSON.stringify(body)}`),
);
simulator()?.offerStore(
  savedList(requests, (request) => ({
    place: request.path,
    after: JSON.parse(JSON.stringify({ ...request, ...results.get(request) })) as Json,
  })),
);

createServer((request, response) => {
  void starting.then((server) => answer(server, request, response));
}).listen(80);
await starting;

async function start() {
  const { default: exported } = (await import(ANSWERS)) as { default?: Answers & Transpiled };
  // In a CommonJS package, the default export of TypeScript is a field of the exports.
  const answers = exported?.__esModule === true ? exported.default : exported;
  if (typeof answers !== 'object')
    throw Object.assign(new TypeError(`there are no responses in ${ANSWERS}`), { code: 'BAD_STUB' });
  // An external service keeps its data when its host crashes.
  await mkdir(FOLDER, { recursive: true });
  const file = `${FOLDER}/requests`;
  const log = await open(file, 'a');
  // Otherwise a power cut would remove the new file, or its folder.
  for (const folder of [FOLDER, dirname(FOLDER)]) syncFolder(folder);
  for (const line of (await readFile(file, 'utf8')).split('\n')) {
    const request = parsed(line);
    // A power cut may have left a part of the last line.
    if (typeof request === 'object') requests.push(request as StubRequest);
  }
  return { answers, log };
}

async function answer(
  { answers, log }: Awaited<typeof starting>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { method = 'GET', url = '/', headers } = request;
  const send = (status: number, value: unknown): void => {
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value ?? null));
  };
  if (!URL.canParse(url, ORIGIN)) return send(400, { error: `${url} is not a valid URL` });
  const { pathname: path, searchParams } = new URL(url, ORIGIN);
  if (path === REQUESTS) return send(200, requests);
  const sent = await text(request).catch(() => null);
  // The client has gone before its request was complete.
  if (sent === null) return;
  const body = parsed(sent);
  const route = findRoute(answers, method, path);
  const words = `${method} ${path} ${sent}`.trim();
  if (route === null) {
    console.warn(`there is no response to ${words}`);
    return send(404, { error: `no answer to ${method} ${path}` });
  }

  const effect = effectOf(sent, declaredEffectOf(method, path));
  const random = randomFor(words);
  const failure = failureFor(failureOf(random()));
  const latencyMs = between(settings.latencyMs, random);
  const lateMs = between(settings.lateMs, random);
  await sleep(latencyMs);
  if (failure === 'error' && fails(failure)) return send(503, { error: 'service unavailable' });
  const asked: StubRequest = { method, path, query: Object.fromEntries(searchParams), headers, body };
  const value = await route.answer({ ...asked, params: route.params, requests: [...requests] });
  requests.push(asked);
  const result = value instanceof Response ? { status: value.status } : { status: 200, response: value };
  results.set(asked, { ...result, effect });
  // The line before it may have no end.
  await log
    .write(`\n${JSON.stringify(asked)}`)
    .then(() => log.datasync())
    // A fault of the disk is meant for the user's services. The stub still has the request in memory.
    .catch(() => {});

  // From here on the request is carried out, whether or not the client gets the answer.
  if (failure === 'lost-answer' && fails(failure)) {
    console.log(`the response got lost: ${words}`);
    request.socket.destroy();
    return;
  }
  if (failure === 'late-answer' && fails(failure)) {
    console.log(`the response takes ${Math.round(lateMs / 1_000)} s: ${words}`);
    await sleep(lateMs);
  }
  if (value instanceof Response) send(value.status, parsed(await value.text()));
  else send(200, value);
}

function declaredEffectOf(method: string, path: string): Effect | undefined {
  if (settings.reads === undefined || method !== 'POST') return undefined;
  const reads = Object.fromEntries(settings.reads.map((route) => [route, () => null]));
  return findRoute(reads, method, path) === null ? 'writes' : 'reads';
}

function failureOf(chance: number): StubFailure | null {
  const { errors, lostAnswers, lateAnswers } = settings;
  if (chance < errors) return 'error';
  if (chance < errors + lostAnswers) return 'lost-answer';
  return chance < errors + lostAnswers + lateAnswers ? 'late-answer' : null;
}

function between([least, most]: readonly [number, number], random: () => number): number {
  return least + random() * (most - least);
}

function parsed(given: string): unknown {
  const json = jsonIn(given);
  return json === undefined ? given : json;
}
