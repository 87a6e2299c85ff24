/** Lets `discovered()` learn a small program, and runs no seed. */
import assert from 'node:assert';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { discovered, inMacrotask, mongodb, scenario, services, smtp } from '../index.ts';
import { installationOf } from '../../programs/runtime/around-plan.ts';
import { editsIn } from '../../programs/services/clients/linked-calls.ts';
import { learnRoutes } from './learn.ts';
import type { Choices } from './options.ts';
import type { Learnt } from './outcomes.ts';
import { withMadeUpValues } from './play/call-log.ts';
import { smallDriver } from './small-driver.test-support.ts';
import { countersOf, operationsOf } from './summary.ts';

export interface Program {
  readonly server: string;
  readonly env?: { readonly [name: string]: string };
  /** The statements of a job of the set-up, which have `table(name)`. The job costs a process. */
  readonly seed?: string;
  /** Further files, by their names. */
  readonly files?: { readonly [name: string]: string };
  /** The text of the clients' module. */
  readonly client?: string;
  /** The host `mail` then takes mails at port 1025. */
  readonly sendsMail?: true;
  /** The program gets the package `mongodb` itself, and not the small driver that stands in for it. */
  readonly hasRealDriver?: true;
}

/** In a folder of packages, the driver gets no probes, and no refusal names one of its lines. */
const DRIVER = './driver/node_modules/mongodb.cjs';

export type Learning = Awaited<ReturnType<typeof learningOf>>;

export function processOf({ server, env = {}, seed, files, client, sendsMail, hasRealDriver }: Program) {
  const from = projectWith({
    'server.cjs': server,
    [DRIVER]: smallDriver,
    ...files,
    ...(client !== undefined && { 'client.mjs': client }),
    ...(seed !== undefined && { 'seed.cjs': jobWith(seed) }),
  });
  const api = { run: './server.cjs', ready: true, env, modules: hasRealDriver ? {} : { mongodb: DRIVER } };
  return services(
    { mongo: mongodb(), ...(sendsMail && { mail: smtp() }), api },
    {
      from,
      setup: seed === undefined ? [] : ['./seed.cjs'],
      ...(client !== undefined && { client: './client.mjs' }),
    },
  );
}

export async function learningOf(program: Program, choices: Choices = {}) {
  const world = scenario({
    name: 'club',
    process: processOf(program),
    workload: discovered(),
    properties: [],
  });
  const learnt = await inMacrotask(() => {
    installationOf(world.system).prepare?.();
    return learnRoutes(world, choices);
  });
  assert(learnt.hasStarted, 'the program listens');
  return { ...learnt, ...viewsOf(learnt) };
}

function jobWith(statements: string): string {
  return `const db = new (require('${DRIVER}').MongoClient)('mongodb://mongo/club').db();
    const table = (name) => db.collection(name);
    (async () => { ${statements} })().then(() => process.exit());`;
}

function viewsOf(learnt: Learnt) {
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- each test knows the fields of its routes
  const walk = learnt.calls.map(({ op }) => withMadeUpValues(op) as any);
  const counters = countersOf(learnt);
  return {
    walk,
    /** The calls of a route in the walk. */
    callsOf: (route: string) => walk.filter(({ f }) => f === route),
    /** By route: why it does not work. */
    causes: Object.fromEntries(learnt.refusals.map(({ route, cause }) => [route, cause])),
    edits: editsIn(walk),
    summary: (operationsOf(learnt).lines ?? []).join('\n'),
    counted: (section: string) => Object.keys(counters[section] ?? {}),
  };
}

/** Lets several tests share a run. The first one that asks makes it, because a folder needs a test. */
export function shared(program: Program, choices?: Choices): () => Promise<Learning> {
  let learning: Promise<Learning> | undefined;
  return () => (learning ??= learningOf(program, choices));
}
