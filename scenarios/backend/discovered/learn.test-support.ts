/** Lets `discovered()` learn a small program, and runs no seed. */
import assert from 'node:assert';
import { projectWith } from '../../../sim/guest/harness.test-support.ts';
import { discovered, inMacrotask, mongodb, scenario, services, smtp } from '../../index.ts';
import { preparationOf } from '../../programs/runtime/around-plan.ts';
import { editsIn } from '../../programs/services/linked-calls.ts';
import { learnRoutes } from './learn.ts';
import type { Choices } from './options.ts';
import type { Learnt } from './outcomes.ts';
import { withMadeUpValues } from './play/call-log.ts';
import { countersOf, operationsOf } from './summary.ts';

export interface Program {
  readonly server: string;
  readonly env?: { readonly [name: string]: string };
  /** The script of the set-up. */
  readonly seed?: string;
  /** Further files, by their names. */
  readonly files?: { readonly [name: string]: string };
  /** The host `mail` then takes mails at port 1025. */
  readonly sendsMail?: true;
}

export type Learning = Awaited<ReturnType<typeof learningOf>>;

export async function learningOf(
  { server, env = {}, seed, files, sendsMail }: Program,
  choices: Choices = {},
) {
  const from = projectWith({
    'server.cjs': server,
    ...files,
    ...(seed !== undefined && { 'seed.mjs': seed }),
  });
  const process = services(
    { mongo: mongodb(), ...(sendsMail && { mail: smtp() }), api: { run: './server.cjs', ready: true, env } },
    { from, setup: seed === undefined ? [] : ['./seed.mjs'] },
  );
  const world = scenario({ name: 'club', process, workload: discovered(), properties: [] });
  const learnt = await inMacrotask(() => {
    preparationOf(world.system).ensure();
    return learnRoutes(world, choices);
  });
  assert(learnt.hasStarted, 'the program listens');
  return { ...learnt, ...viewsOf(learnt) };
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
