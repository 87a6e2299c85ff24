/**
 * The files that `init` writes: a small correct system, with a comment at the place of a typical mistake.
 * `init.test.ts` type-checks and runs them.
 */
import type { Template } from './init-files.ts';

export interface Example {
  /** In reading order. */
  readonly files: readonly Template[];
  /** Packages that its programs import. */
  readonly packages: readonly string[];
  readonly scenario: string;
  /** Lines that come before the commands. */
  readonly remarks?: readonly string[];
  readonly next: readonly string[];
}

const system = `/**
 * An example system: a server that issues tickets, and clients that request them. Replace it with your own.
 *
 * A process handles one input at a time and returns. It uses only its ports: no Date, no Math.random, no
 * timers, no promises. So a seed decides everything, and a failing seed replays exactly.
 */
import { protocol, type Done, type System } from 'stormglass';

type Message = { type: 'ask'; id: number } | { type: 'answer'; id: number; ticket: number };

/** It gives the processes and the properties the type of the messages. */
export const selling = protocol<Message>();

const RETRY = 0;

/**
 * Server 0 issues 1, 2, 3 …. Its file has one byte for each issued ticket, so that it remembers them after a
 * crash.
 */
const server = selling.process(({ disk, transport }) => {
  const file = disk.list('').includes('gone') ? disk.open('gone') : disk.create('gone');
  const waiting = new Map<number, { to: number; id: number }>();
  let ready = false;
  // The name of a new file is durable only after an fsync of its folder.
  disk.fsyncFolder('', 0);
  return {
    receive(from, { id }) {
      if (!ready) return;
      disk.append(file, new Uint8Array(1), 1);
      const ticket = disk.size(file);
      waiting.set(ticket, { to: from, id });
      // If you answer here, before the fsync, the test fails: after a power cut, a ticket is issued twice.
      disk.fsync(file, ticket);
    },
    synced(token) {
      if (token === 0) ready = true;
      const asked = waiting.get(token);
      if (asked === undefined) return;
      waiting.delete(token);
      transport.send(asked.to, { type: 'answer', id: asked.id, ticket: token });
    },
    wake() {},
    // Findings show the steps that changed this state.
    describe: () => ({ issued: disk.size(file), unanswered: [...waiting.keys()] }),
  };
});

/** Repeats a request until the response arrives: a message may be lost, delayed or duplicated. */
const client = selling.process(({ clock, timers, transport }, done: Done) => {
  let asking = 0;
  const ask = () => {
    transport.send(0, { type: 'ask', id: asking });
    timers.set(RETRY, clock.monotonicUs() + 100_000);
  };
  return {
    invoke(id: number) {
      asking = id;
      ask();
    },
    receive(_from, message) {
      if (message.type !== 'answer' || message.id !== asking) return;
      asking = 0;
      timers.cancel(RETRY);
      done(message.id, 'ok', message.ticket);
    },
    wake: ask,
  };
});

export const tickets: System = {
  name: 'tickets',
  process: server,
  client: (ports, _configuration, done) => client(ports, done),
};
`;

const property = `/** A property: what must always be true. It is a fold over the observations of the processes and the world. */
import { property } from 'stormglass';

export const noTicketTwice = property('no-ticket-twice', {
  scope: 'world',
  start: () => new Set<unknown>(),
  on: {
    // Clients emit \`invoked\` and \`completed\`; your processes may emit other kinds: \`ports.emit({ kind:
    // 'given', … })\`.
    completed(given, { value }, fail, { node }) {
      if (given.has(value)) fail(\`Host \${node} got ticket \${value}, which was issued before.\`);
      given.add(value);
      return given;
    },
  },
});
`;

const rule = `/**
 * A rule on messages: the server answers only after an fsync that began after the request. Such a rule fails
 * at the first wrong message, long before a power cut happens to make use of it.
 */
import { selling } from './tickets.js';

export const answersAreDurable = selling.property('answers-are-durable', {
  // Each host has its own state, which survives its restarts.
  scope: 'node',
  start: () => ({ askedAt: new Map<number, number>(), syncBeganAt: -1, durableAt: -1 }),
  received(state, { message }, _fail, { at }) {
    // A client repeats its request, and an answer may belong to the first copy.
    if (message.type === 'ask' && !state.askedAt.has(message.id)) state.askedAt.set(message.id, at);
    return state;
  },
  on: {
    fsyncStarted: (state, _observation, _fail, { at }) => ({ ...state, syncBeganAt: at }),
    fsynced: (state) => ({ ...state, durableAt: state.syncBeganAt }),
  },
  sent(state, { message }, fail) {
    if (message.type === 'answer' && (state.askedAt.get(message.id) ?? -1) > state.durableAt)
      fail(\`The server gave out ticket \${message.ticket} before an fsync had made it durable.\`);
    return state;
  },
});
`;

const scenario = `/** A scenario: the system, its load, its faults, and the properties that must pass. Each seed gives a different run. */
import { crashes, inRounds, lossyLinks, pauses, scenario } from 'stormglass';
import { answersAreDurable } from './answers-are-durable.js';
import { noTicketTwice } from './no-ticket-twice.js';
import { tickets } from './tickets.js';

const usual = scenario({
  name: 'tickets',
  summary: 'Tickets under crashes, power cuts, pauses and message loss: none is issued twice.',
  nodes: 1,
  clients: [2, 4],
  durationMs: 10_000,
  process: tickets,
  workload: {
    draw: () => ({
      mode: 'closed',
      operations: Array.from({ length: 400 }, () => ({ waitUs: 5_000, op: 'ticket' })),
    }),
  },
  faults: [crashes({ everyMs: [300, 1_500], downMs: [20, 300] }), lossyLinks(), pauses()],
  properties: [noTicketTwice, answersAreDurable],
});

export default usual;

/** The same in short runs, whose faults strike at new kinds of step instead of random times. */
export const rounds = inRounds(usual);
`;

const test = `import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import tickets, { rounds } from './tickets.scenario.js';

// One minute, because Vitest's default limit of five seconds may be too short on a busy machine.
test('no ticket is issued twice under faults', async () => {
  await expectHolds(tickets, { seeds: 100 });
  await expectHolds(rounds, { seeds: 100 });
}, 60_000);
`;

export const protocol: Example = {
  files: [
    { path: 'tickets.ts', about: 'the system: replace it with your own', text: system },
    { path: 'no-ticket-twice.ts', about: 'a property: no ticket is given out twice', text: property },
    { path: 'answers-are-durable.ts', about: 'a rule on messages: no answer before its fsync', text: rule },
    { path: 'tickets.scenario.ts', about: 'two scenarios: load, faults, properties', text: scenario },
    { path: 'tickets.test.ts', about: 'the test: runs a hundred seeds of each', text: test },
  ],
  packages: [],
  scenario: 'tickets.scenario.ts',
  next: [
    'Then add a bug: let the server respond before its fsync, and see which seed finds it.',
    'For an example with HTTP services and a database: npx stormglass init services',
  ],
};
