import { expect, test } from 'vitest';
import type { Finding, Details } from '../../../properties/finding.ts';
import { electionSafety } from '../../../properties/raft/election-safety.ts';
import type { FolderLoss } from '../../../properties/raft/lost-folder.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { watching } from '../../engine/shrink/try-run.ts';
import { identityOf, idOf } from '../../engine/sources/identity.ts';
import { SourceFiles } from '../../engine/sources/source-files.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import { syncingLostFolders } from './lost-folders.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { detailOf } from '../../../properties/finding.ts';

const scenario = { name: 'raft', properties: [electionSafety] } as unknown as Scenario;
const plan = { world: { servers: 3, hostNames: ['a', 'b', 'c'], disk: {} } } as unknown as ScenarioPlan;
const loss: FolderLoss = { host: 1, atUs: 100, file: '/data/log', name: '/data', folders: ['/', '/data'] };

function finding(property: string, raftRule: Details['raft']['raftRule']): Finding {
  return {
    property,
    rule: 'rule',
    detail: { kind: 'raft', raftRule },
    message: 'Broken.',
    at: 200,
    seq: 9,
    nodes: [1],
    evidence: [],
  };
}
const twoVotes = finding('vote-once', 'second-vote');
const lostEntry = finding('leader-completeness', 'lost-entries');

interface Case {
  readonly own?: Finding;
  /** The findings of the run with the folders synced. Null: that run must not be made. */
  readonly synced?: readonly Finding[] | null;
  readonly lost?: FolderLoss;
  readonly isOfSeed?: boolean;
  readonly more?: object;
}

function verdict({ own = twoVotes, synced = [], lost = loss, isOfSeed = true, more }: Case): SeedResult {
  const runOnce = ({ plan: { world } }: Run) =>
    (world.disk.syncsNewNames === true
      ? { hash: 'synced', findings: synced ?? expect.unreachable() }
      : { hash: 'own', findings: [own], folderLosses: [lost] }) as unknown as SeedResult;
  const run = { scenario, seed: 1, plan: { ...plan, ...more }, options: { withTimeline: false } };
  return following([syncingLostFolders], runOnce, isOfSeed)(run);
}

function identity(found: Finding): ReturnType<typeof identityOf> {
  const sources = new SourceFiles([]);
  const named = { ...found, id: idOf('raft', found, sources) };
  return identityOf({ scenario: 'raft', servers: 3, finding: named }, sources);
}

test('a violation that goes away with the fsyncs is a lost folder, in the run of the seed itself', () => {
  const { findings, hash, followUps } = verdict({});
  expect(followUps).toMatchObject([{ reason: 'lost-folder', hash: 'synced' }]);
  expect([hash, findings.map(({ property }) => property)]).toEqual(['own', ['lost-folder']]);
  expect(findings[0]?.message).toMatch(
    /^An fsync is missing: b synced its new file \/data\/log, but not the folders \/ and \/data, so a power cut removed \/data with the file\..* ext4 /,
  );
});

test('all lost folders are one finding, which differs from that of their consequence', () => {
  const first = identity(verdict({}).findings[0]!);
  const other = identity(verdict({ own: lostEntry, lost: { ...loss, host: 2 } }).findings[0]!);
  expect(other.fingerprints).toEqual(first.fingerprints);
  const { fingerprints, matches } = identity(twoVotes);
  expect(first.matches.filter((one) => fingerprints.includes(one))).toEqual([]);
  expect(matches.filter((one) => first.fingerprints.includes(one))).toEqual([]);
});

test.each([[[]], [['lost-folder']]])('a bug that stays is the finding of its seed, ignoring %j', (ignore) => {
  const { findings, secondRun } = verdict({ synced: [lostEntry], more: { ignore } });
  expect([findings, secondRun?.plan.world.disk]).toEqual([[lostEntry], { syncsNewNames: true }]);
});

test('a replay or a smaller run keeps its violation only if that one stays', () => {
  expect(verdict({ isOfSeed: false, synced: [twoVotes] }).findings).toEqual([twoVotes]);
  expect(verdict({ isOfSeed: false, synced: [lostEntry] }).findings[0]?.property).toBe('lost-folder');
});

test('a rule that was broken before the loss keeps its finding', () => {
  const own = { ...twoVotes, detail: { ...detailOf(twoVotes, 'raft')!, breach: { number: 1, at: 50 } } };
  expect(verdict({ own, synced: null }).findings).toEqual([own]);
});

test('an ignored lost folder gives the result of the run with the fsyncs', () => {
  expect(verdict({ more: { ignore: ['lost-folder'] } })).toMatchObject({
    findings: [],
    hash: 'synced',
    counters: { ignored: { 'lost-folder': 1 } },
  });
});

test('the smallest run of a lost folder keeps the checkers that see its consequence', () => {
  expect(watching(scenario, 'lost-folder').properties).toEqual(scenario.properties);
});
