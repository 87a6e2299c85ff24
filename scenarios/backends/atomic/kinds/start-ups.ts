/** Tests that two programs which start at once, and may both migrate, leave the same data as in sequence. */
import { common, isAmong, isExternalService } from '../../../../properties/backends/atomic/areas.ts';
import {
  describeTwoSteps,
  nameOfPair,
  unreadWords,
} from '../../../../properties/backends/atomic/findings.ts';
import { nameIn, type Outcome, type Side } from '../../../../properties/backends/atomic/outcome.ts';
import { doubledOrLost } from '../../../../properties/backends/atomic/start-ups.ts';
import { isWrite, type Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Row } from '../../../../properties/backends/atomic/table.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Case, Hold } from '../plan/trial.ts';
import type { StartUp, Survey } from '../requests/operations.ts';
import * as cases from '../search/cases.ts';
import type { Asking, FirstRun, TrialChecker, Listed, TrialKind } from '../search/kind.ts';
import * as pairs from '../search/pairs.ts';
import { runNumberOf } from '../search/search.ts';
import type { Script } from '../world/harness.ts';
import { perform, type Bench, type Move } from '../world/moves.ts';
import { waitOrThrow } from '../world/starts.ts';
import type { TrialRun } from '../world/trial-run.ts';
import { RANKS } from '../search/ranks.ts';

interface Start {
  readonly service: string;
  readonly host: number;
}

interface StartCase extends Case<Start> {
  readonly name: string;
  /** The areas that timers read. */
  readonly polled: readonly string[];
}

type StartTrial = pairs.PairTrial<StartCase>;

/** A program that has crashed comes back after a second. */
const QUIET_US = 3_000_000;
const OVERTAKES_US = 4_500_000;
const START_US_MAX = 30_000_000;
const SERVERS_US = 2_000_000;
/** Times in whole seconds differ between two runs. */
const SECOND_US = 1_100_000;

export const startUps: TrialKind<StartTrial> = {
  id: 'start-ups',
  nameOf: ({ name }) => name,
  cost: 5,

  list(survey) {
    const { startUps: all = [], roles } = survey;
    const dataOf = ({ writes }: StartUp): readonly string[] =>
      writes.filter((area) => !roles.queues.includes(area));
    return all.flatMap((startUp, i) => [
      ...(dataOf(startUp).length > 0 ? listed(startUp, startUp, survey, false) : []),
      ...(startUp.isInSetUp ? listed(startUp, startUp, survey, true) : []),
      ...all
        .slice(i + 1)
        .flatMap((other) =>
          common(dataOf(startUp), dataOf(other)).length > 0 ? listed(startUp, other, survey, false) : [],
        ),
    ]);
  },

  *trialsOf(given, { checker, progress }) {
    const plain = { kind: startUps.id, case: given, isOnOne: false, repeat: 0 };
    const serial = yield { ...plain, schedule: pairs.ordered(0, 1) };
    progress.hasVerdict = true;
    // Without a write, the program leaves that work to its set-up.
    const writes = serial.steps.some(({ owner, commits }) => owner === 0 && commits.length > 0);
    return (writes ? [null, ...holdsIn(serial, checker)] : []).map((hold) => ({
      ...plain,
      schedule: pairs.overlap(hold),
    }));
  },

  moves({ case: given, schedule }) {
    const start = (side: Side): Move => ({
      type: 'script',
      script: (run, bench) => startProgram(run, bench, given, side),
    });
    const listening: Move = { type: 'script', script: (run, bench) => awaitListening(run, bench, given) };
    return [...pairs.pairMoves(schedule, start, listening), listening];
  },

  *duringWalk(trial, bench): Script<FirstRun> {
    const { harness } = bench;
    yield* harness.sleep(SERVERS_US + runNumberOf(startUps, trial) * SECOND_US);
    yield* waitOrThrow(harness, () => harness.data.obstacle());
    const saved = harness.data.save();
    harness.steering.reseed(runNumberOf(startUps, trial));
    harness.isInTrial = harness.needsLines;
    harness.crashes.begin(trial);
    const { run } = yield* perform(bench, startUps.moves(trial, harness.hosts), trial.case, saved);
    return { outcome: run.outcome(saved.changes(harness.wallMs)), saved };
  },

  *verdict(trial, outcome, checker) {
    const rows = yield* compare(trial, outcome, checker);
    if (rows.length === 0) return { state: 'passed' };
    const { name, parties, isBeforeSetUp } = trial.case;
    const [a = '', b = ''] = parties.map(({ service }) => service);
    const who = a === b ? `Two replicas of ${a}` : `${a} and ${b}`;
    const areas = rows.map(({ area }) => area);
    const writesOf = (side: Side): readonly Step[] =>
      outcome.steps.filter(({ owner, writes }) => owner === side && common(writes, areas).length > 0);
    const [write] = writesOf(0).length > 0 ? writesOf(0) : writesOf(1);
    const check = outcome.steps.findLast(
      (step) => step.sender === write?.sender && isCheckBefore(write, step),
    );
    const described = describeTwoSteps({
      rule: startUps.id,
      name,
      route: `start of ${a}`,
      message: `${who} that start at once double or lose data.${isHarmful(rows, trial.case, checker) ? '' : ` ${unreadWords('that data', checker.roles.unknownReaders)}`}`,
      cause: (first) =>
        `Fails when both have passed the check${first} before one writes. Passes when one starts after the other.`,
      requests: [
        {
          name: 'A',
          noun: 'Start',
          remark: '',
          text: `${a} starts${isBeforeSetUp === true ? ', with the data from before its job in the set-up' : ''}`,
        },
        { name: 'B', noun: 'Start', remark: a === b ? 'on another replica' : '', text: `${b} starts` },
      ],
      steps:
        write === undefined
          ? []
          : [
              ['Each reads', check ?? write],
              ['Then each writes', write],
            ],
      pointsAtSecond: true,
      outcome,
      runs: ['together', 'A then B'],
      rows,
    });
    return { state: 'found', described, isHarmful: isHarmful(rows, trial.case, checker) };
  },

  // A program may lack its data or its peers here, even if it starts alone.
  referenceForCrashes: (trial) => ({ ...trial, schedule: pairs.ordered(0, 1) }),
  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
};

function listed(
  startUp: StartUp,
  other: StartUp,
  survey: Survey,
  isBeforeSetUp: boolean,
): readonly Listed<StartCase>[] {
  const [first] = startUp.hosts;
  const second = other.hosts.find((host) => host !== first);
  if (first === undefined || second === undefined) return [];
  const name = `${nameOfPair(`start of ${startUp.service}`, `start of ${other.service}`)}${isBeforeSetUp ? ', before the set-up' : ''}`;
  const given: StartCase = {
    name,
    start: { call: -1, request: 0, then: [] },
    parties: [
      { service: startUp.service, host: first },
      { service: other.service, host: second },
    ],
    expected: { status: '', writes: false },
    quietUs: QUIET_US,
    hasJobs: false,
    links: [],
    polled: (survey.timers ?? []).flatMap(({ reads }) => reads),
    keptDown: (survey.startUps ?? []).flatMap(({ hosts }) => hosts),
    ...(isBeforeSetUp && { isBeforeSetUp }),
  };
  return [
    cases.listed(name, [given], { rank: RANKS.startUps, usesMemory: true, events: 0, trialsPerCase: 1 }),
  ];
}

/**
 * After each read of data that the start then writes, such as its list of migrations. Then after other
 * checks.
 */
function holdsIn({ steps }: Outcome, { roles }: TrialChecker): readonly Hold[] {
  const own = steps.filter(({ owner }) => owner === 0);
  const matters = ({ writes }: Step): number => Number(writes.some((area) => isAmong(area, roles.read)));
  const writes = own
    .filter((step) => isWrite(step) && step.hasResult)
    .toSorted((a, b) => matters(b) - matters(a));
  const checksOf = (write: Step): readonly Step[] => own.filter((step) => isCheckBefore(write, step));
  // A program adds a row for work that it has done. It changes the row of a lock.
  const ofSameData = writes
    .filter((write) => common(write.writes, write.reads).length === 0)
    .flatMap((write) => checksOf(write).filter(({ reads }) => common(reads, write.writes).length > 0));
  return firstOfEach(
    [...ofSameData, ...writes.flatMap((write) => checksOf(write).slice(-1))],
    (step) => step,
  ).map((step) => nameIn(own, step));
}

function isCheckBefore(write: Step, { isLookup, facts, answeredUs }: Step): boolean {
  return isLookup && facts.isControl !== true && answeredUs <= write.takenUs;
}

function* startProgram(run: TrialRun, { harness }: Bench, { parties }: StartCase, side: Side): Script {
  const { host } = parties[side] as Start;
  run.begin({ side, owns: ({ sender }) => sender === host, overtakesUs: OVERTAKES_US });
  harness.steering.start(host);
}

/** A program may wait for its turn. A worker never listens, and gets the whole time. */
function* awaitListening(run: TrialRun, { harness }: Bench, { parties }: StartCase): Script {
  const started = parties.filter((_, side) => run.hasBegun(side));
  yield* harness.until(() => started.every(({ host }) => harness.portsOf(host).length > 0), START_US_MAX);
  yield* run.settle(QUIET_US);
}

function* compare(
  trial: StartTrial,
  together: Outcome,
  { roles, settings }: TrialChecker,
): Asking<StartTrial, readonly Row[]> {
  const references: Outcome[] = [];
  let rows: readonly Row[] = [];
  const [a, b] = trial.case.parties;
  // If one start alone leaves another amount than two, each start adds to it, and so does a restart.
  const alone = a?.service === b?.service ? [pairs.ordered(0)] : [];
  for (const schedule of [pairs.ordered(0, 1), ...alone, pairs.ordered(1, 0)]) {
    references.push(yield { ...trial, schedule });
    rows = doubledOrLost({ together, references }, roles, settings.exceptsData);
    if (rows.length === 0) break;
  }
  return rows;
}

/** A second entry in the list of migrations does no harm by itself. */
function isHarmful(rows: readonly Row[], { polled }: StartCase, { roles }: TrialChecker): boolean {
  return rows.some(({ area }) => isExternalService(area) || isAmong(area, [...roles.read, ...polled]));
}
