/**
 * `stormglass init raft --node …` starts the user's own Raft in a few short simulations, the *trial runs*. It
 * measures what a scenario needs, such as the ports and the election timeout, and writes that scenario.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { hanging } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { ownFile } from '../../engine/input/own-files.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { maskedBeforeRun } from '../../engine/secrets/mask.ts';
import { buildOf } from '../../programs/go/build.ts';
import { findGoProgram, goTargetOf } from '../../programs/go/target.ts';
import { ClusterSecrets } from '../../programs/init-raft/cluster-secrets.ts';
import { clusterOfCompose, noEntryFile } from '../../programs/init-raft/compose-cluster.ts';
import { notRun, type RaftTry, type SeenRaft } from '../../programs/init-raft/contract.ts';
import { hasLeader, isServed } from '../../programs/init-raft/conclusions.ts';
import {
  hasClients,
  mayBeConnected,
  measure,
  type Given,
  type Measured,
} from '../../programs/init-raft/measure.ts';
import { isUnchanged, scenarioText } from '../../programs/init-raft/scenario-text.ts';
import { hasStarted } from '../../programs/init-raft/start-cluster.ts';
import {
  clusterOfLines,
  UNKNOWN_FILE,
  type Cluster,
  type Start,
} from '../../programs/init-raft/start-lines.ts';
import { whatWasSeen, type Line } from '../../programs/init-raft/what-was-seen.ts';
import { examples, parseTemplate } from '../../programs/own-raft/request-template.ts';
import { projectNode } from '../../programs/project/project-node.ts';
import { Project } from '../../programs/project/project.ts';
import { isPackageName } from '../../programs/services/module-options.ts';
import { TryThread } from '../../programs/try-start/try-thread.ts';
import { checkedFolder, configuration, filesExist, isTaken, writeNew } from '../init/init-files.ts';

export interface RaftChoices {
  readonly node?: readonly string[] | undefined;
  readonly compose?: readonly string[] | undefined;
  readonly write?: string | undefined;
  readonly read?: string | undefined;
  readonly join?: readonly string[] | undefined;
  readonly client?: string | undefined;
  readonly addons?: readonly string[] | undefined;
  /** Each as `leveldown=memdown`. */
  readonly modules?: readonly string[] | undefined;
}

const FILE = 'raft.scenario.mjs';
const PATTERN = '*.scenario.mjs';
const TRY_SECONDS = 120;
const LABEL_WIDTH = 12;
const LINE_MAX = 600;
const progressWords = {
  start: 'starting the replicas',
  listen: 'finding out which hosts are replicas',
  requests: 'finding out which hosts are replicas',
  clients: 'trying a client',
  failover: 'measuring a failover',
};
const triesEntry = ownFile('scenarios/programs/init-raft/worker');

/**
 * @returns 0, or 4 if the scenario was written, but neither a write nor a leader was seen
 * @throws InputError for wrong options; and if the replicas do not start, after the scenario was written
 */
export async function initRaft(dir: string, choices: RaftChoices, outlet: Outlet): Promise<number> {
  const folder = checkedFolder(dir);
  const path = `${folder}/${FILE}`;
  const asked = givenBy(choices);
  const project = new Project('.');
  const found = clusterOf(project, choices);
  const secrets = new ClusterSecrets(project, found, asked);
  const cluster = secrets.inCluster(found);
  const given = { ...asked, ...secrets.inRequests(asked) };
  const isOurs = existsSync(path) && isUnchanged(readFileSync(path, 'utf8'));
  if (isTaken(path) && !isOurs) throw filesExist('raft …', [path]);

  buildGoPrograms(project, cluster, outlet);
  const limits =
    choices.addons === undefined
      ? 'They get no real network, and change no real file.'
      : 'Only the native addons can change real files.';
  outlet.say([`Starting your replicas in the simulation. ${limits}`, '']);
  const thread = new TryThread<RaftTry, SeenRaft>(triesEntry, (cause) => notRun([cause]));
  const measured = await measure({ ...given, from: project.root }, cluster, (order) => {
    outlet.redraw(`  ▸ ${progressWords[order.kind]}`);
    return thread.run(order, TRY_SECONDS);
  }).finally(() => thread.stop());
  checkProcesses(measured);
  secrets.noteMeasured(measured.options);

  // If the replicas did not start, perhaps because of a typo, keep the scenario of an earlier `init raft`.
  if (isOurs && !hasStarted(measured.start))
    throw notStarted(measured, `Correct that and repeat init raft. ${path} stays as it was`);
  if (isOurs) rmSync(path);
  const file = {
    path: FILE,
    about: 'the scenario: replicas, clients, faults',
    text: scenarioText(measured, folder),
  };
  const { written, configured } = writeNew('raft', folder, [file], PATTERN);
  outlet.say([...written, ...aboutSecrets(secrets), '']);
  if (cluster.replicas.some(({ run }) => run === UNKNOWN_FILE))
    throw noEntryFile(project, choices.compose ?? [], cluster.leftOut, `Replace ${UNKNOWN_FILE} in ${path}.`);
  if (!hasStarted(measured.start))
    throw notStarted(measured, `Correct that and repeat init raft, or finish ${path} by hand`);
  const isFound =
    configured === undefined ||
    readFileSync(configured, 'utf8') === configuration(`${folder}/${PATTERN}`).text;
  const run = `npx stormglass run${isFound ? '' : ` --scenario ${path}`}`;
  const next: Line = ['Next:', whatToCorrect(measured, path) ?? run];
  outlet.say(
    [...whatWasSeen(measured), next].flatMap(([label, text]) =>
      hanging(label.padEnd(LABEL_WIDTH), oneLine(text, LINE_MAX)),
    ),
  );
  return isServed(measured) || hasLeader(measured) ? exitCodes.held : exitCodes.undecided;
}

function aboutSecrets({ replacedNames }: ClusterSecrets): readonly string[] {
  const text = `the scenario has made-up values for ${[...replacedNames].join(', ')}.`;
  return replacedNames.size === 0 ? [] : hanging('Secrets:'.padEnd(LABEL_WIDTH), oneLine(text, LINE_MAX));
}

/**
 * Builds the Go programs beforehand, because a build may take longer than a trial run is allowed to.
 * @throws InputError
 */
function buildGoPrograms({ root }: Project, { replicas }: Cluster, outlet: Outlet): void {
  for (const { run, goBuild } of replicas) {
    const entry = findGoProgram(root, run);
    if (entry === null) continue;
    try {
      buildOf(goTargetOf(entry, goBuild), (version) =>
        outlet.say([
          `Building the Go program ${run} with ${version}. The first build takes a minute or more.`,
        ]),
      );
    } catch (error) {
      throw error instanceof CannotRun
        ? new InputError(error.code, error.message, [`try: ${error.next}`])
        : error;
    }
  }
}

/** @throws InputError */
function clusterOf(project: Project, { node, compose = [], addons, modules }: RaftChoices): Cluster {
  const wrong = addons?.find((name) => !isPackageName(name));
  if (wrong !== undefined)
    refuse(`--addons takes the name of one package; got "${wrong}"`, '… --addons sodium-native');
  const standIns = modules?.map((pair): [string, string] => {
    const [, name, standIn] = /^([^=]+)=(.+)$/.exec(pair) ?? [];
    return name !== undefined && standIn !== undefined
      ? [name, standIn]
      : refuse(
          `--modules takes a package, = and its stand-in; got "${pair}"`,
          '… --modules leveldown=memdown',
        );
  });
  const cluster = node === undefined ? clusterOfCompose(project, compose) : clusterOfLines(project, node);
  const settings = { ...(addons && { addons }), ...(standIns && { modules: Object.fromEntries(standIns) }) };
  const withSettings = (starts: readonly Start[]): Start[] =>
    starts.map((start) => ({ ...start, ...settings }));
  return { ...cluster, replicas: withSettings(cluster.replicas), programs: withSettings(cluster.programs) };
}

function refuse(what: string, example: string): never {
  throw new InputError('BAD_OPTION', maskedBeforeRun(`${what}.`), [
    `try: npx stormglass init raft ${example}`,
  ]);
}

/** @throws InputError BAD_OPTION */
function givenBy({ node, compose, write, read, join, client }: RaftChoices): Omit<Given, 'from'> {
  if ((node === undefined) === (compose === undefined))
    refuse(
      'init raft needs either the start line of each replica, or a compose file',
      "--node 'PORT=7101 node server.js' --node …",
    );
  if (client !== undefined && (write ?? read) !== undefined)
    refuse('--client takes the place of --write and --read; got both', '… --client client.mjs');
  if (client !== undefined && !existsSync(client))
    refuse(`--client names ${client}, but there is no such file`, '… --client client.mjs');
  if (read !== undefined && write === undefined)
    refuse('--read needs --write', `… --write '${examples.write}'`);
  if (join !== undefined && (write ?? client) === undefined)
    refuse('--join needs clients, which send its requests', `… --write '${examples.write}'`);
  for (const [kind, text] of [
    ['write', write],
    ['read', read],
    ...(join ?? []).map((request) => ['join', request] as const),
  ] as const) {
    const template = text === undefined ? null : parseTemplate(kind, text);
    if (typeof template === 'string') refuse(`--${kind} ${template}`, `… --${kind} '${examples[kind]}'`);
  }
  return {
    ...(write !== undefined && { write }),
    ...(read !== undefined && { read }),
    ...(join !== undefined && { join }),
    ...(client !== undefined && { client }),
    node: Math.min(projectNode(process.cwd()).major, parseInt(process.versions.node, 10)),
  };
}

/**
 * Refuses a Raft that runs in a single process, because no fault could come between its replicas.
 * @throws InputError
 */
function checkProcesses({ options, start }: Measured): void {
  if (Object.keys(options.replicas).length > 1) return;
  const { failure, sharesHost } = start;
  const refusal = (what: string, more: readonly string[]): InputError =>
    new InputError(
      'RAFT_NOT_STARTED',
      `${what}; no file was written.`,
      more.map((line) => oneLine(line, LINE_MAX)),
    );
  if (failure !== null && !hasStarted(start) && !sharesHost)
    throw refusal('the replicas did not start', [...failure.lines, ...addonAdvice(start)]);
  throw refusal(
    sharesHost
      ? 'all replicas share one process, where no fault can come between them'
      : 'the line starts one process, and a Raft needs a process for each replica',
    [
      "try: write a file that starts one replica, and give --node 'node start.js 1' --node 'node start.js 2' …",
    ],
  );
}

function notStarted({ start, leftOut }: Measured, next: string): InputError {
  const lines = start.failure?.lines ?? [];
  // The error for a native addon suggests options of a scenario. Suggest the matching flags instead.
  const reasons = start.refusedAddons.length === 0 ? lines : [...lines.slice(0, 1), ...addonAdvice(start)];
  return new InputError(
    'RAFT_NOT_STARTED',
    `the replicas did not start, so nothing was measured. ${next}.`,
    [...reasons, ...leftOut.map((sentence) => `Left out: ${sentence}`)].map((line) =>
      oneLine(line, LINE_MAX),
    ),
  );
}

function addonAdvice({ refusedAddons }: SeenRaft): readonly string[] {
  return refusedAddons.flatMap((name) => [
    `try: … --modules ${name}=STAND-IN, with a package or a file in JavaScript that replaces it`,
    `try: … --addons ${name}, if it only computes. An addon that stores data would use your real disk`,
  ]);
}

/** Returns what the user must correct before `run` can pass, or null if nothing is known to be wrong. */
function whatToCorrect(measured: Measured, path: string): string | null {
  const { options, start } = measured;
  if (isServed(measured))
    return mayBeConnected(start, options.services)
      ? null
      : 'give each replica the addresses of its peers, and repeat init raft.';
  // The simulation itself could not go on, and has said why.
  if (measured.clients?.failure != null && measured.clients.failure.host === undefined)
    return 'correct what the line "Failure:" names, and repeat init raft.';
  if (measured.crash !== null && measured.clients?.failure != null)
    return 'fix that crash and repeat init raft, because it came before any write had worked.';
  return hasClients(options)
    ? `"run" cannot pass while no write works. Correct the flags and repeat init raft, or finish ${path} by hand.`
    : 'repeat init raft with --write and --read, or with --client.';
}
