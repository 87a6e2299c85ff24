/**
 * Gives each number that the package takes a value without a meaning, and expects an error that has a code
 * and names the option and the value. The numbers come from the exported types, so a new option or function
 * fails here until it is checked, or is listed below with the reason why it is no option.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { register } from '../../../properties/index.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { startsAt } from '../../../sim/faults/nemesis/storm.ts';
import { streamOf } from '../../../sim/random/random.ts';
import * as sg from '../../../scenarios/backends/index.ts';
import { idOf, publicNumbers, type PublicNumber } from './public-numbers.test-support.ts';
import { sourceOfEntry } from '../../../scenarios/layer.ts';

/** A real host would open files and sockets. It passes the options of `Replica` and `Client` on to them. */
const otherEntries = ['./host', './package.json'];

/** Stormglass makes the values of these types, or records them in a run. */
const madeTypes = [
  ...['Scenario', 'ScenarioPlan', 'System', 'ConnectedSystem', 'Workload', 'Property', 'Fault', 'PlannedRun'],
  'StateMachine',
  ...['WorldPlan', 'Operation', 'Envelope', 'GroupFacts', 'Decision', 'Resolution', 'HeldBack', 'ReseedAt'],
];

const noOptions = [
  // Data about a run or a history.
  /^(\w+Error|BadOperation|Watchers|LogBook|RunRecorder|evidence|hosts|reduce)\./,
  /^(howFar\.2\.linearizable|runSeed\.2\.dump|verifySeed\.4)/,
  // Parts of the simulator and of the core, which get their numbers from a plan or from a replica.
  /^World\./,
  /^(RaftNode|GroupHost|Deadlines|createMachine|isVoter|majorityOf|quorumIndexOf|voteResult|votersOf)\./,
  // A fault or a property calls these during a run, in place of a member of its context.
  /^(faultPhaseUsOf|degradeLink|checkedCount|countCheckedOperations)\./,
  // Internal: the package's types do not have these.
  /^(expectLinearizable|howFar|checkLinearizable)\.2\.faults\./,
  /^scenario\.0\.extraFaults\./,
  /\.sizes\./,
  // The ids of hosts.
  /^(Replica\.(0|1\.founders)|Client\.0\.(servers|node|boot))/,
  // It passes these on to services(), and their name here would be that of a replica.
  /^raftScenario\.0\.services\./,
  // It passes these on to scenario().
  /^machineScenario\.2\./,
  // The fields of the user's requests.
  /^discovered\.0\.(accounts|values)\./,
];

const meaningless: readonly { value: unknown; except?: RegExp }[] = [
  { value: NaN },
  // PostgreSQL reads its settings itself.
  { value: '5%', except: /^postgres\./ },
  { value: '', except: /^(postgres|Replica|Client)\./ },
  {
    value: -7,
    except:
      /^(postgres|Replica|Client|runSeed|verifySeed)\.|^driftingClocks\.0\.ppm|^exactly.*\.(args|driftPpm)\./,
  },
];

/** These have always refused a number in a string. A new option takes one. */
const noStrings = [
  /^scenario\.0\.(?!network\.\w+(Ppm|Us)$)/,
  /^(?!mix|calls|openApi|discovered|recorded|memberChanges|replica|exactly|stub)\w+\.\d\.\w+Ms\b/,
  /^exactly\.1\.(servers|clients|network\.delay|fsync\.|faults\.0\.args\.n0\.)/,
  /^(atomicCalls|services|raftScenario|(barrier|election|lock)Scenario|variedScenario|standardChaosLasting)\./,
  /^(balancer|sentinel|smtp)\.|^stub\.1\.(errors|\w+Answers)|^discovered\.0\.searchRequests/,
  /^(explore|expectHolds|expectLinearizable|FaultProxy|HistoryCheck|atMostHolders)\.|Of\.0/,
  /\.(maxStates|operationsMax)$/,
];

/** The test cannot try these without a running program or a real host. Workloads pass theirs to calls(). */
const untried = /^(openApi|discovered|recorded|parseHistory|Replica|Client)\.|^exactly.*\.on\.row$/;

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const run = here('./idle.mjs');
const delay = { minUs: 1, maxUs: 900, tailPpm: 0, tailMaxUs: 0 };
const conditions = { network: { delay }, fsync: delay, healMs: { quorum: 0, all: 0 } };
const workload = sg.mix({ put: 1 });
const spec = { name: 'x', process: sg.replica(), nodes: 3, durationMs: 600, workload, properties: [] };
const plain = sg.scenario(spec);
const card = { adapter: run, servers: { n0: { run } } };

/** Valid arguments of the functions that need some. */
const required: { readonly [callee: string]: readonly unknown[] } = {
  scenario: [{ ...spec, ...conditions }],
  inRounds: [
    sg.scenario({
      name: 'own',
      nodes: 3,
      durationMs: 100,
      process: () => ({ receive() {}, wake() {} }),
      properties: [],
    }),
  ],
  exactly: [
    plain,
    {
      ...conditions,
      servers: 3,
      untilMs: 100,
      faults: [{ atMs: 0, fault: 'crash', on: { event: 'send' } }],
      operations: [{ atMs: 0, client: 'c0', op: {} }],
      messages: [{ from: 'n0', to: 'n1', nth: 1 }],
      groups: [{ id: 1, voters: ['n0'] }],
    },
  ],
  variedScenario: [plain],
  explore: [plain],
  expectHolds: [plain, { seeds: 1 }],
  runSeed: [plain, 1],
  verifySeed: [plain],
  mix: [{ put: 1, get: 1 }],
  storm: [{ everyMs: 1, lastMs: 1, kinds: [startsAt(crash, 1, () => ({ target: sg.hosts(0) }))] }],
  replicaGroups: [{ count: 1, voters: 1 }],
  services: [{ n0: { run } }],
  calls: [{ n0: {} }],
  openApi: ['http://api/openapi.json'],
  recorded: [run],
  stub: [run],
  balancer: [{ to: 'api' }],
  sentinel: [{ master: 'db' }],
  raftScenario: [{ replicas: { n0: { run }, n1: { run } }, electionMs: 100, crashes: false }],
  lockScenario: [{ ...card, ttlMs: 1_000 }],
  electionScenario: [{ ...card, ttlMs: 1_000 }],
  barrierScenario: [card],
  atEnd: ['check'],
  checkNotes: ['check', { end() {} }],
  FaultProxy: [{ port: 1 }],
  parseHistory: [''],
  expectLinearizable: [[], 'register', { minAnswered: 0 }],
  checkLinearizable: [register, []],
  checkSequential: [register, []],
  howFar: [register, []],
  Replica: [{ servers: [0] }],
  HistoryCheck: [register],
};

const { exports } = JSON.parse(readFileSync(here('../../../package.json'), 'utf8')) as {
  exports: { [entry: string]: { default: string } };
};
const files = Object.entries(exports)
  .filter(([entry]) => !otherEntries.includes(entry))
  .map(([, built]) =>
    here(`../../../${sourceOfEntry(built.default.slice('./dist/'.length, -'.js'.length))}.ts`),
  );
const options = publicNumbers(files, madeTypes).filter(
  (one) => !noOptions.some((not) => not.test(idOf(one))),
);

/** A copy of `whole` that has the value at this path. */
function withValue(whole: unknown, [key, ...rest]: PublicNumber['path'], value: unknown): unknown {
  if (key === undefined) return value;
  const copy: object =
    typeof key === 'string' ? { ...(whole as object) } : Array.isArray(whole) ? [...whole] : [];
  return Object.assign(copy, { [key]: withValue(Reflect.get(copy, key), rest, value) });
}

async function load({ file, callee, path, isEnd }: PublicNumber, value: unknown): Promise<unknown> {
  const exported = (await import(file))[callee];
  // A range that only starts below 0 may have an effect.
  const otherEnd = Number(value) || 10_000;
  const given = callee === 'replicaGroups' && path[1] === 0 ? [[{ id: 1, voters: [0] }]] : required[callee];
  const valid = isEnd ? withValue(given, path.slice(0, -1), [otherEnd, otherEnd]) : given;
  const args = withValue(valid, path, value) as unknown[];
  const made = await (/^[A-Z]/.test(callee) ? new exported(...args) : exported(...args));
  // The scenario checks what all properties have in common.
  if (typeof made?.watch === 'function') sg.scenario({ ...spec, properties: [made] });
  return made;
}

/** What the result of a function does: the hash of a run with it, the plan with it, or its plain data. */
function effectOf(made: unknown): unknown {
  const [part] = [made].flat();
  const has = (name: string): boolean => typeof part === 'object' && part !== null && name in part;
  if (has('hash')) return (made as sg.SeedResult).hash;
  if (has('configure')) return effectOf(sg.scenario({ ...spec, process: made as sg.System }));
  if (has('plan')) return [(made as sg.Scenario).plan(2), sg.runSeed(made as sg.Scenario, 2).hash];
  if (has('drawEpisodes'))
    return sg.scenario({ ...spec, durationMs: 20_000, faults: [made as sg.Nemesis].flat() }).plan(2);
  if (has('draw')) {
    const random = streamOf(1, 'load');
    return (made as sg.Workload).draw({
      client: 0,
      clients: 1,
      servers: 3,
      totalUs: 5e6,
      faultPhaseUs: 5e6,
      random,
      common: random,
    });
  }
  return JSON.stringify(made);
}

test('the walk finds nested options, ranges, lists and free keys', () => {
  expect(options.map(idOf)).toEqual(
    expect.arrayContaining([
      'scenario.0.network.delay.minUs',
      'lossyLinks.0.lossPpm.1',
      'storm.0.kinds.0.weight',
      'calls.1.weights.n0',
      'semaphoreOf.0',
    ]),
  );
});

test('each public option refuses a value that can mean nothing', async () => {
  const unchecked: string[] = [];
  for (const option of options) {
    for (const { value } of meaningless.filter(({ except }) => except?.test(idOf(option)) !== true)) {
      const { code, message } = await load(option, value).then(
        () => ({ code: undefined, message: 'accepted' }),
        (error: { code?: string; message: string }) => error,
      );
      const showsValue = message.includes(String(value));
      const isRefused = code?.startsWith('BAD_') && message.includes(option.name) && showsValue;
      if (!isRefused) unchecked.push(`${idOf(option)} = ${String(value)}: ${code}: ${message}`);
    }
  }
  expect(unchecked).toEqual([]);
});

test('a number in a string has the effect of the number, wherever release 0.8.0 took one', async () => {
  // Some of these numbers get a warning.
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const wrong: string[] = [];
  for (const option of options.filter((one) => ![...noStrings, untried].some((not) => not.test(idOf(one))))) {
    const effectWith = (value: unknown): Promise<unknown> =>
      load(option, value)
        .then(effectOf)
        .catch((error: Error) => error);
    let outcome = 'no number works';
    for (const number of [200, 2, 1, 20_000, 400_000]) {
      const expected = await effectWith(number);
      if (expected instanceof Error) continue;
      const effect = await effectWith(String(number));
      outcome = isDeepStrictEqual(effect, expected)
        ? ''
        : effect instanceof Error
          ? effect.message
          : 'another effect';
      break;
    }
    if (outcome !== '') wrong.push(`${idOf(option)}: ${outcome}`);
  }
  expect(wrong).toEqual([]);
});
