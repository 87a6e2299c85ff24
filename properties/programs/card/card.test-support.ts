/** Plays observations that a test has written down to the checkers of a card. */
import type { Observation } from '../../../core/observe.ts';
import type { CardColumn } from '../data/card.ts';
import type { Finding } from '../../finding.ts';
import { Watchers } from '../../watchers.ts';
import { propertiesOfCard } from './properties.ts';
import type { CardRow, CardRun } from './run-facts.ts';
import type { FaultEffect, Terms } from './terms.ts';
import { programTraits } from '../traits.ts';

export const SERVER = 0;
const effects: FaultEffect[] = [
  'delay',
  'pause',
  'cut',
  'reset',
  'lost-renewal',
  'kill',
  'power-cut',
  'clock',
];
const plainLease: Terms = {
  kind: 'lock',
  ttlUs: 2_000_000,
  unitUs: 2_000_000,
  renews: false,
  permits: 1,
  hasSeveralNames: false,
  retryMaxUs: null,
  dependsOnClocks: true,
  signalsInTime: false,
  workerHosts: [1, 2, 3, 4],
  serverHosts: [SERVER],
  majoritySuffices: false,
  seesWrites: true,
  tracesWrites: true,
  mayEndWithConnection: false,
  isDurable: false,
  failsOver: false,
  expiresLateUs: 0,
  effects: new Map(effects.map((effect) => [effect, effect])),
};
export const renewing = { renews: true };
export const noLease = { ttlUs: Infinity };
const columns: CardColumn[] = ['exclusion', 'fencing', 'early', 'generations', 'progress', 'errors'];

/** At this second, this host observes this. Caller n runs on host n. */
export type Event = readonly [seconds: number, host: number, observation: Observation];

interface Asked {
  id?: number;
  names?: string[];
  mode?: string;
  workMs?: number;
  generation?: number;
}

export function asks(at: number, caller: number, { id = caller, ...rest }: Asked = {}): Event[] {
  const who = { call: id, caller, worker: caller - 1, process: `worker-${caller}` };
  const usual = { names: ['orders'], mode: 'write', workMs: 500, generation: 0 };
  return [[at, caller, { kind: 'cardAsked', ...who, ...usual, ...rest }]];
}

/** The caller asks, enters, and leaves if `to` is given. */
export function holds(
  caller: number,
  [asked, from, to]: [number, number, number?],
  { token, signal = 'none', ...more }: Asked & { token?: number; signal?: string } = {},
): Event[] {
  const call = more.id ?? caller;
  return [
    ...asks(asked, caller, more),
    [from, caller, { kind: 'cardEntered', call, token: token?.toString() ?? null, signal }],
    ...(to === undefined ? [] : [[to, caller, { kind: 'cardLeft', call, threw: false }] as Event]),
    ...(to === undefined ? [] : settles(to, caller, null, call)),
  ];
}

export function settles(at: number, caller: number, error: string | null, call = caller): Event[] {
  return [[at, caller, { kind: 'cardSettled', call, error }]];
}

export const told = (at: number, caller: number): Event[] => [
  [at, caller, { kind: 'cardTold', call: caller }],
];
export const step = (at: number, caller: number): Event[] => [
  [at, caller, { kind: 'stepToWait', worker: caller - 1 }],
];
export const crashes = (at: number, caller: number): Event[] => [
  [at, caller, { kind: 'cardCrashed', worker: caller - 1, process: 'worker', error: 'Error: x', place: '' }],
];

export function fault(effect: FaultEffect, host: number, from: number, to: number): Event[] {
  const named = { episode: from + host / 1_000, fault: effect };
  return [
    [from, host, { kind: 'faultStarted', ...named, targets: [host] }],
    [to, host, { kind: 'faultEnded', ...named }],
  ];
}

export function play(
  terms: Partial<Terms>,
  events: Event[][],
  needs: CardRow['needs'] = 'long-work',
  run: Partial<CardRun> = {},
) {
  const findings: Finding[] = [];
  const programs = {
    services: [],
    episodes: [],
    network: { lossPpm: 0, delay: { maxUs: 0 } },
    working: [],
    rotations: [],
  };
  const watchers = new Watchers(
    propertiesOfCard({ ...plainLease, ...terms }, columns, {
      row: { id: 'row', needs },
      ...run,
    }),
    {
      servers: [0, 1, 2, 3, 4, 5, 6],
      hosts: 7,
      progressBoundUs: 0,
      rhoPpm: 0,
      maxStates: 0,
      searchAnyway: false,
      traits: programTraits,
      programs,
      goesPast: (finding) => findings.push(finding) > 0,
    },
  );
  const envelopeAt = (seconds: number, node: number) => ({
    at: Math.round(seconds * 1e6),
    node,
    group: 0,
    boot: 1,
    seq: 0,
  });
  const all = events.flat().sort((a, b) => a[0] - b[0]);
  for (const [seconds, node, observation] of all) watchers.observe(observation, envelopeAt(seconds, node));
  watchers.end(envelopeAt(all.at(-1)![0], 0));
  const counters = watchers.counters.taken() ?? {};
  return { findings, watchers, counters, counts: counters['card'] ?? {} };
}

/** `exclusion: overlap` for a mistake, `exclusion: limit pause` for a limit. */
export function verdicts(terms: Partial<Terms>, ...events: Event[][]): string[] {
  return play(terms, events).findings.map(({ property, rule, detail }) =>
    detail?.kind !== 'limit'
      ? `${property.slice('card-'.length)}: ${rule}`
      : `${detail.limit.column}: limit ${detail.limit.cause}`,
  );
}

/** A command of this caller finds the key `orders` with one value, and leaves it with another. */
export function uses(
  at: number,
  caller: number,
  name: string,
  before: string | null,
  after: string | null,
  server = SERVER,
): Event[] {
  const request = `r${at}`;
  const facts = { name, shape: `${name} orders` };
  const renewal = name === 'PEXPIRE' && { hasNewExpiry: true };
  return [
    [at, server, { kind: 'requestTaken', request, cause: `call ${caller}`, from: caller, facts }],
    [at, server, { kind: 'dataUsed', request, key: 'orders', before, after, ...renewal }],
  ];
}

const noted = (at: number, caller: number, name: string, generation: number): Event[] => {
  const protocol = { name, barrier: 'start', generation, participant: `caller-${caller}`, parties: 2 };
  return [[at, caller, { kind: 'recorded', name, fields: {}, number: 1, program: 1, protocol }]];
};

export const barrier = { kind: 'barrier', permits: 2, ttlUs: Infinity } as const;
export const arrives = (at: number, caller: number, generation = 0): Event[] => [
  ...asks(at, caller, { names: ['start'], generation }),
  ...noted(at, caller, 'barrier.arriving', generation),
];
export const passes = (at: number, caller: number, generation = 0): Event[] => [
  ...noted(at, caller, 'barrier.released', generation),
  ...settles(at, caller, null),
];
