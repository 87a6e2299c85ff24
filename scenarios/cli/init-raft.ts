/**
 * `stormglass init raft --node …`: starts the user's own Raft in the simulation, and writes a scenario for
 * it.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { exitCodes } from '../../reports/result/exit-codes.ts';
import { hanging } from '../../reports/words/figures.ts';
import { oneLine } from '../../reports/words/visible-text.ts';
import { InputError } from '../engine/input/input-error.ts';
import { packageUrl } from '../engine/input/source-place.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import { notRun, type RaftTry, type SeenRaft } from '../programs/init-raft/contract.ts';
import { hasSpoken, measure, type Given, type Measured } from '../programs/init-raft/measure.ts';
import { isUnchanged, scenarioText } from '../programs/init-raft/scenario-text.ts';
import { startsOfCompose, startsOfLines } from '../programs/init-raft/start-lines.ts';
import { whatWasSeen, type Line } from '../programs/init-raft/what-was-seen.ts';
import { examples, parseTemplate } from '../programs/own-raft/request-template.ts';
import { projectNode } from '../programs/project/project-node.ts';
import { Project } from '../programs/project/project.ts';
import { TryThread } from '../programs/try-start/try-thread.ts';
import { checkedFolder, configuration, filesExist, isTaken, writeNew } from './init-files.ts';

export interface RaftChoices {
  readonly node: readonly string[] | undefined;
  readonly compose: readonly string[] | undefined;
  readonly write: string | undefined;
  readonly read: string | undefined;
  readonly client: string | undefined;
}

const FILE = 'raft.scenario.mjs';
const PATTERN = '*.scenario.mjs';
const TRY_SECONDS = 120;
const LABEL_WIDTH = 12;
const LINE_MAX = 400;
const triesEntry = new URL('dist/scenarios/programs/init-raft/worker.js', packageUrl);

/**
 * @returns 0, or 4 if the scenario was written, but no leader was recognised
 * @throws InputError for wrong options, and if the replicas do not start: nothing was written
 */
export async function initRaft(dir: string, choices: RaftChoices, outlet: Outlet): Promise<number> {
  const folder = checkedFolder(dir);
  const path = `${folder}/${FILE}`;
  const given = givenBy(choices);
  const project = new Project('.');
  const starts =
    choices.node === undefined
      ? startsOfCompose(project, choices.compose!)
      : startsOfLines(project, choices.node);
  const isOurs = existsSync(path) && isUnchanged(readFileSync(path, 'utf8'));
  if (isTaken(path) && !isOurs) throw filesExist('raft …', [path]);

  outlet.say([
    'Starting your replicas in the simulation. They get no real network, and change no real file.',
    '',
  ]);
  const thread = new TryThread<RaftTry, SeenRaft>(triesEntry, (cause) => notRun([cause]));
  const measured = await measure({ ...given, from: project.root }, starts, (order) =>
    thread.run(order, TRY_SECONDS),
  ).finally(() => thread.stop());
  checkStarted(measured);

  if (isOurs) rmSync(path);
  const file = {
    path: FILE,
    about: 'the scenario: replicas, clients, faults',
    text: scenarioText(measured.options, folder),
  };
  const { written, configured } = writeNew('raft', folder, [file], PATTERN);
  const isFound =
    configured === undefined ||
    readFileSync(configured, 'utf8') === configuration(`${folder}/${PATTERN}`).text;
  const next: Line = ['Next:', `npx stormglass run${isFound ? '' : ` --scenario ${path}`}`];
  const lines = [...whatWasSeen(measured), next].flatMap(([label, text]) =>
    hanging(label.padEnd(LABEL_WIDTH), oneLine(text, LINE_MAX)),
  );
  outlet.say([...written, '', ...lines]);
  return measured.election.firstLeaderMs === null ? exitCodes.undecided : exitCodes.held;
}

/** @throws InputError BAD_OPTION */
function givenBy({ node, compose, write, read, client }: RaftChoices): Omit<Given, 'from'> {
  const refuse = (what: string, example: string): never => {
    throw new InputError('BAD_OPTION', `${what}.`, [`try: npx stormglass init raft ${example}`]);
  };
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
  for (const [kind, text] of [
    ['write', write],
    ['read', read],
  ] as const) {
    const template = text === undefined ? null : parseTemplate(kind, text);
    if (typeof template === 'string') refuse(`--${kind} ${template}`, `… --${kind} '${examples[kind]}'`);
  }
  return {
    ...(write !== undefined && { write }),
    ...(read !== undefined && { read }),
    ...(client !== undefined && { client }),
    node: Math.min(projectNode(process.cwd()).major, parseInt(process.versions.node, 10)),
  };
}

/** A replica that fails after it has spoken has started, and its failure is a finding. @throws InputError */
function checkStarted({ options, election }: Measured): void {
  const refuse = (what: string, more: readonly string[]): never => {
    throw new InputError(
      'RAFT_NOT_STARTED',
      `${what}; no file was written.`,
      more.map((line) => oneLine(line, LINE_MAX)),
    );
  };
  const { failure, hints, sharesHost } = election;
  if (failure !== null && !hasSpoken(election)) refuse('the replicas did not start', failure.lines);
  const replicas = Object.values(options.replicas);
  if (replicas.length === 1) {
    const why = sharesHost
      ? 'all replicas share one process, where no fault can come between them'
      : 'the line starts one process, and a Raft needs a process for each replica';
    refuse(why, [
      "try: write a file that starts one replica, and give --node 'node start.js 1' --node 'node start.js 2' …",
    ]);
  }
  if (options.write !== undefined && replicas.some(({ port }) => port === undefined))
    refuse('not all replicas listen on a fixed port, so clients cannot reach them', [
      ...(failure?.lines ?? []),
      ...hints,
    ]);
}
