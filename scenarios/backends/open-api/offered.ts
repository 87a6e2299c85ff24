/** Fetches the OpenAPI document that a service serves, in a run of its own without faults. */
import type { Finding } from '../../../properties/finding.ts';
import { NOT_READY } from '../../../reports/result/idle-runs.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { scenario } from '../../programs/scenario.ts';
import type { PlannedOperation, Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { Learner } from '../../programs/types.ts';
import { learn } from '../../programs/schedule/learning.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { RESTART_MS } from '../../programs/start/deaths.ts';
import { StartWatch } from '../../programs/start/start-watch.ts';
import { failedStart, neverReady } from '../../programs/services/failed-start.ts';
import { DOWNLOAD } from '../../programs/services/clients/http-calls.ts';
import { ApiDocument, refuse } from './document.ts';

const SEED = 1;
/** Virtual seconds for the service to start. */
const SECONDS = 90;
const STAYS_UP_US = 10_000_000;
/** Where NestJS, Fastify and swagger-ui-express keep the document of a page. */
const beside = ['', '-json', '/json', '.json', '/swagger-ui-init.js', '/openapi.json', '/swagger.json'];

interface Answer {
  readonly status: number;
  readonly text: string;
}

interface Attempt {
  readonly text: string | undefined;
  readonly answer: Answer | undefined;
  readonly crash: Pick<Finding, 'message' | 'details'> | undefined;
  readonly isCrashLoop: boolean;
  readonly unserved: string | undefined;
}

/** @throws CannotRun `BAD_OPENAPI`, `BAD_START` */
export function offeredAt(address: string, learner: Learner): ApiDocument {
  const urls = beside.map((end) => (end === '' ? address : address.replace(/\/$/, '') + end));
  const round = urls.map((url, i): PlannedOperation => ({
    waitUs: i === 0 ? 1e6 : 0,
    op: { f: DOWNLOAD, url },
  }));
  const operations = Array.from({ length: SECONDS }, () => round).flat();
  const download = scenario({
    name: 'openapi',
    process: learner.system,
    clients: 1,
    durationMs: SECONDS * 1_000,
    network: { lossPpm: 0 },
    workload: { draw: () => ({ mode: 'closed', operations }) },
    properties: [],
  });
  const text = learn(learner, {
    what: 'the OpenAPI document',
    inputs: () => download.plan(SEED),
    run: () => textAt(address, download),
  });
  return ApiDocument.inText(text, address);
}

function textAt(address: string, download: Scenario): string {
  const plan = download.plan(SEED);
  const { text, answer, crash, isCrashLoop, unserved } = attempt(download, plan, 0);
  if (text !== undefined) return text;
  // If a restart cures the crash, the seeds check it.
  if (crash !== undefined && !isCrashLoop) {
    const again = attempt(download, { ...plan, configuration: { restartMs: RESTART_MS } }, STAYS_UP_US);
    if (again.text !== undefined && !again.isCrashLoop) return again.text;
  }
  if (answer !== undefined)
    refuse(
      address,
      `there is no OpenAPI document at this address: the status was ${answer.status}`,
      'Give openApi() another address, or a file. If the service offers its document only in development, set NODE_ENV in its `env`.',
    );
  if (crash !== undefined) throw failedStart(crash.message, crash.details ?? []);
  if (unserved?.startsWith(NOT_READY) === true) throw neverReady(unserved);
  const what = `${(unserved ?? 'no response came').replace(/\.$/, '')}, so the document could not be asked for`;
  return refuse(address, what, 'Correct the program, or its entry in services().');
}

/** @param staysUpUs the run goes on until no program has failed to start for so long */
function attempt(download: Scenario, plan: ScenarioPlan, staysUpUs: number): Attempt {
  const answers: Answer[] = [];
  const watch = new StartWatch(download.system);
  const watched = { ...download, system: watch.system, properties: [...download.properties, watch.property] };
  let nowUs = 0;
  const { findings, unserved } = runSeed(watched, SEED, {
    plan,
    withTimeline: false,
    onProgress: heartbeat,
    listener: { completed: ({ outcome, value }) => outcome === 'ok' && answers.push(value as never) },
    eachSecond(run) {
      const staysUp = watch.deaths.every(({ atUs }) => nowUs - atUs >= staysUpUs);
      const isOver = answers.length >= beside.length && staysUp;
      if (isOver || watch.isCrashLoop(nowUs)) return;
      run();
      nowUs += 1_000_000;
    },
  });
  const [text] = answers.flatMap((one) => (one.status === 200 ? (documentIn(one.text) ?? []) : []));
  const isCrashLoop = watch.isCrashLoop(nowUs);
  const crash = findings[0] ?? (isCrashLoop ? watch.deaths.at(-1) : undefined);
  return { text, answer: answers[0], crash, isCrashLoop, unserved };
}

/** The script of a Swagger UI page holds the document among its options. */
function documentIn(text: string): string | null {
  const options = /\boptions = (\{[^]*?\n\});/.exec(text)?.[1];
  if (options?.includes('"swaggerDoc"') === true)
    return JSON.stringify((JSON.parse(options) as { swaggerDoc: unknown }).swaggerDoc);
  return !/^\s*</.test(text) && /(^|")paths"?\s*:/m.test(text) ? text : null;
}
