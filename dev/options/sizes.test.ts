/**
 * A new size or limit of the simulated core belongs in core/sizes.ts, where seeds shrink it, or it needs a
 * reason here. The test finds the numbers in the source, so that none can be forgotten.
 */
import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { limits } from '../../core/errors.ts';
import { usualSizes } from '../../core/sizes.ts';
import { scenario } from '../../scenarios/engine/author/define.ts';
import { optionsOf, sizesOf } from '../../scenarios/replica/replica-configuration.ts';
import type { ReplicaConfiguration } from '../../scenarios/replica/replica-configuration.ts';
import { replica } from '../../scenarios/replica/replica-system.ts';

const fixedLimits = {
  'Seeds lower it through `valueBytesMax`, and with the request `setLimits`.': ['valueBytes'],
  'Operators in the catalogue ask for one member more than it allows.': ['clusterSize'],
  'The scenario `fifty-one-nodes` exceeds it.': ['votersAskedOnce'],
  'The scenario `changing-code` exceeds it.': ['commandReadBytes'],
  'It is the largest frame of a real connection, and simulated ones have no frames.': [
    'messageBytes',
    'peerMessageBytes',
  ],
  'It bounds an allocation. With a larger state, no follower could ever catch up.': ['snapshotBytes'],
  'Only the machine of a user meets it, and that may rely on the documented limit.': [
    'commandWriteBytes',
    'outcomeBytes',
    'resultUnits',
  ],
};

/** By reason and file: the constants, and functions that compare with a number or have it as a default. */
const fixedNumbers: Record<string, Record<string, string>> = {
  'It is a default that seeds vary.': {
    'client/options.ts': 'usualGiveUpUs withDefaults',
    'errors.ts': 'timings machineLimits limits',
    'replica/options.ts': 'quotaBytesMax',
    'replica/replica.ts': 'defaultRhoPpm',
    'sizes.ts': 'ofAnswers others',
    'slices.ts': 'defaultSliceBytes',
  },
  'It is a share or a multiple of a size that seeds shrink, or a weight that counts against one.': {
    'client/window.ts': 'placesBesideWaits repeatsMax',
    'machine/barriers/queries.ts': 'unitsPerName',
    'machine/queries.ts': 'unitsPerItem',
    'machine/registers/registers.ts': '#refusalOfValue',
    'machine/user/reads.ts': 'bytesPer',
    'raft/packed-entries.ts': 'logPacking',
    'replica/backlog.ts': 'sliceBytesPerEntry sliceBytesPerPackedEntry',
    'replica/quota.ts': 'beyondBodyMax',
    'replica/snapshot-interval.ts': 'intervalsInLog',
    'replica/watches.ts': 'quietShareMax',
    'slices.ts': 'copyFactor',
  },
  'It is part of a format, of a hash or of arithmetic, and no limit.': {
    'bytes.ts': 'crcTables makeCrcTables twoTo32 text u53',
    'client/dispatcher.ts': 'attemptsPerBoot',
    'client/held-lock.ts': 'releaseAgain',
    'codec.ts': 'groupTag groupsTag otherTag headerBytes',
    'groups/journal/frames.ts': 'magic headerBytes field',
    'groups/random.ts': 'wordBound',
    'level.ts': 'levels',
    'machine/barriers/barrier.ts': 'takenOverBit arrivedMark outcomeMark waitingMark',
    'machine/barriers/operations.ts': 'barrierOperations',
    'machine/commands.ts': 'kindTag dueTag',
    'machine/digest.ts': 'twoTo32',
    'machine/locks/operations.ts': 'lockOperations',
    'machine/map-page.ts': 'lengthBytes',
    'machine/operations.ts': 'opTag guarded',
    'machine/plain-data.ts':
      'tag maxDepth compareWrittenText isHighSurrogate isLowSurrogate isWellFormedText textBytes writeInteger',
    'machine/queries.ts': 'queryShapes',
    'machine/registers/ephemeral-keys.ts': 'ephemeralOperations',
    'machine/settings/operations.ts': 'settingsOperations',
    'machine/settings/settings.ts': 'tokenOffsetMax',
    'machine/siblings/operations.ts': 'siblingOperations',
    'machine/state.ts': 'snapshotVersion sectionBit',
    'machine/user/execute.ts': 'twoTo26',
    'machine/user/json.ts': 'depthMax',
    'machine/user/operations.ts': 'userOperations',
    'message-table.ts': 'table',
    'raft/members.ts': 'separator twoTo32 membersOfEntry',
    'replica/user-commands.ts': 'seedHalf',
    'wal/file-names.ts': 'digits',
    'wal/record.ts':
      'headerBytes alignment recordMagic segmentMagic headerWords summedFrom twoTo32 sumTables',
    'wal/snapshot-file.ts': 'magic sumOffset summedFrom',
  },
  'It sizes a buffer or a cache, or chooses a faster way, and usual messages lie on both sides of it.': {
    'byte-pool.ts': 'inHeapMax blockBytes pooledMax',
    'bytes.ts': 'constructor reserve raw rawPart decodeText recentTexts recentUpper recentLower',
    'codec.ts': 'scratch',
    'machine/commands.ts': 'scratch',
    'wal/record-buffer.ts': 'viewedMax put',
  },
  'It bounds what a request may ask for, and clients in the catalogue ask at and beyond it.': {
    'errors.ts': 'machineTimes',
    'machine/barriers/rules.ts': 'ratioIsAllowed',
    'machine/settings/settings.ts': 'limitRanges',
  },
  'It bounds an option, and a wrong option only throws.': {
    'groups/host.ts': 'journalBytesMax',
    'replica/options.ts': 'usableEntriesMin requireLimits',
  },
  'It is the number of timers of a host. The catalogue has hosts with fewer groups and with more.': {
    'groups/host.ts': 'memberTimers',
  },
  'It is a time or a rate, and no size. Virtual time is cheap, so runs outlast it.': {
    'client/client.ts': 'signOfLifeUs withinWindowUs',
    'client/dispatcher.ts': 'timeoutsPerRound',
    'client/held-lock.ts': 'RENEWALS_PER_LEASE',
    'client/redial.ts': 'backoffMs handshakeMs',
    'client/roster-rules.ts': 'askEveryUs',
    'client/session.ts': 'RENEWALS_PER_TTL',
    'client/silence.ts': 'tickMs pingAfterTicks pingEveryTicks patienceTicks',
    'errors.ts': 'sleepAfterUs',
    'machine/locks/adaptive-lease.ts': 'shortestLeaseUs roundTripsPerLease',
    'replica/outages.ts': 'usualGapUs lightSleepUs',
    'replica/silent-waiters.ts': 'silenceMinUs',
    'replica/watches.ts': 'parkedUs',
    'slices.ts': 'sliceEveryUs',
  },
  'It follows from the longest lease that a request may ask for.': {
    'machine/locks/adaptive-lease.ts': 'longestUs longestLeaseUs',
    'replica/silent-waiters.ts': 'rememberedUs',
  },
  'It only shortens a description for people.': {
    'machine/user/execute.ts': 'textMax',
    'machine/user/json.ts': 'stepsShown',
    'raft/describe.ts': 'entriesShown',
  },
};

const core = new URL('../../core/', import.meta.url);

function simulatedFiles(): readonly ts.SourceFile[] {
  return readdirSync(core, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/^(host|text)\/|\.test/.test(path))
    .map((path) => parsed(path, readFileSync(new URL(path, core), 'utf8')));
}

const parsed = (path: string, text: string): ts.SourceFile =>
  ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);

function nodesOf(root: ts.Node): ts.Node[] {
  const nodes = [root];
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child));
  return nodes;
}

const isConstant = (node: ts.Node): boolean =>
  ts.isVariableDeclaration(node) && ts.isSourceFile(node.parent.parent.parent);

/** Whether a number in a function, or a product of numbers, is compared, bounds something or gets a name. */
function mayBeLimit({ parent }: ts.Node): boolean {
  if (ts.isCallExpression(parent)) return /^Math\.(min|max)$|\.slice$/.test(parent.expression.getText());
  if (!ts.isBinaryExpression(parent))
    return [ts.isParameter, ts.isBindingElement, ts.isPropertyDeclaration, ts.isVariableDeclaration].some(
      (is) => is(parent),
    );
  if (/^[<>]=?$/.test(parent.operatorToken.getText())) return true;
  return ts.isNumericLiteral(parent.left) && ts.isNumericLiteral(parent.right) && mayBeLimit(parent);
}

/** The names of the constants and functions that hold a number from 2 on which may be a limit. */
function holdersOfNumbers(file: ts.SourceFile): readonly string[] {
  const names = nodesOf(file).flatMap((node) => {
    if (!ts.isNumericLiteral(node) || Number(node.text) < 2) return [];
    const holder = ts.findAncestor(
      node,
      (one) => isConstant(one) || ts.isFunctionDeclaration(one) || ts.isClassElement(one),
    ) as ts.NamedDeclaration | undefined;
    if (holder === undefined || !(isConstant(holder) || mayBeLimit(node))) return [];
    return [holder.name?.getText() ?? 'constructor'];
  });
  return [...new Set(names)];
}

test('the search finds constants, defaults and comparisons, and no arithmetic', () => {
  const text = `
    const most = 4 * 1_024;
    function isFull(n) { return n >= 2 * 50; }
    class Page { keys = 9; first(all) { return all.slice(0, 10); } half(n) { return n / 2; } }`;
  expect([...holdersOfNumbers(parsed('a.ts', text))].sort()).toEqual(['first', 'isFull', 'keys', 'most']);
});

test('each number in the simulated core is a size that seeds shrink, or has a reason', () => {
  const found = simulatedFiles().flatMap((file) =>
    holdersOfNumbers(file).map((name) => `${file.fileName} ${name}`),
  );
  const explained = Object.values(fixedNumbers)
    .flatMap((byFile) => Object.entries(byFile))
    .flatMap(([file, names]) => names.split(' ').map((name) => `${file} ${name}`));
  expect(found.sort()).toEqual(explained.sort());
});

test('the core takes the usual value of a size only as the default of a parameter', () => {
  const isUsualLimit = (node: ts.Node): boolean =>
    ts.isPropertyAccessExpression(node) &&
    /^(limits|operatorLimits|defaults)$/.test(node.expression.getText()) &&
    node.name.text in usualSizes;
  const bypasses = simulatedFiles()
    .filter(({ fileName }) => fileName !== 'sizes.ts')
    .flatMap((file) => nodesOf(file).filter((node) => isUsualLimit(node) && !ts.isParameter(node.parent)))
    .map((node) => `${node.getSourceFile().fileName} ${node.getText()}`);
  expect(bypasses).toEqual([]);
});

test('some seed shrinks each size, and each limit that has no reason', () => {
  const { plan } = scenario({
    name: 'all',
    nodes: 3,
    durationMs: 1,
    process: replica(),
    properties: [],
    vary: true,
    // As a scenario of the catalogue. The load of a user may rely on the documented limits.
    extraFaults: [],
  });
  const given = Array.from({ length: 500 }, (_, i): Record<string, unknown> => {
    const configuration = plan(i + 1).configuration as ReplicaConfiguration;
    const options = optionsOf(configuration, {}, [0, 1, 2]);
    return { ...options, ...options.limits, ...sizesOf(configuration) };
  });
  const neverShrunk = Object.entries({ ...limits, ...usualSizes })
    .filter(([name, usual]) => !given.some((one) => Number(one[name]) < usual))
    .map(([name]) => name);
  expect(neverShrunk.sort()).toEqual(Object.values(fixedLimits).flat().sort());
});
