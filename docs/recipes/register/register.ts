import { linearizable, lossyLinks, partitions, progress, scenario } from 'stormglass';
import type { ClientProcess, Done, Ports, Process, System } from 'stormglass';

type Op = { f: 'read' } | { f: 'write'; value: number };
type Copy = { version: number; value: number | null };
type Message = { round: number; copy: Copy };

const nothing: Copy = { version: 0, value: null };

/** Keeps the newest copy that it was sent, and answers with it. */
function server({ transport }: Ports): Process {
  let kept = nothing;
  return {
    receive(from, message) {
      const { round, copy } = message as Message;
      if (copy.version > kept.version) kept = copy;
      transport.send(from, { round, copy: kept });
    },
    wake() {},
  };
}

const [RETRY, GIVE_UP] = [0, 1];

/** Asks for the newest copy of a majority; a write then has a majority store a newer one. */
function client({ clock, node, servers, timers, transport }: Ports, done: Done): ClientProcess {
  let id = 0;
  let op: Op = { f: 'read' };
  let newest = nothing;
  let round = 0;
  let storing = false;
  const heard = new Set<number>();

  const send = () => {
    for (const to of servers) transport.send(to, { round, copy: storing ? newest : nothing });
    timers.set(RETRY, clock.monotonicUs() + 100_000);
  };
  const begin = (stores: boolean) => {
    storing = stores;
    round += 1; // Answers to an earlier round may still come.
    heard.clear();
    send();
  };
  const end = (outcome: 'ok' | 'fail' | 'info') => {
    round += 1;
    timers.cancel(RETRY);
    timers.cancel(GIVE_UP);
    done(id, outcome, newest.value);
  };
  return {
    invoke(asked, operation) {
      id = asked;
      op = operation as Op;
      timers.set(GIVE_UP, clock.monotonicUs() + 2_000_000);
      begin(false);
    },
    wake(key) {
      if (key === RETRY) send();
      // What no server was asked to store certainly did not happen. The rest may have, or may yet.
      else end(storing ? 'info' : 'fail');
    },
    receive(from, message) {
      const { round: answered, copy } = message as Message;
      if (answered !== round) return;
      heard.add(from);
      if (!storing && copy.version > newest.version) newest = copy;
      if (heard.size <= servers.length / 2) return;
      if (storing) return end('ok');
      if (op.f === 'read') return end('ok'); // The mistake.
      // Two clients never choose the same version.
      const version = (Math.floor(newest.version / 100) + 1) * 100 + node;
      if (op.f === 'write') newest = { version, value: op.value };
      begin(true);
    },
  };
}

const register: System = {
  name: 'register',
  process: server,
  client: (ports, _configuration, done) => client(ports, done),
};

export default scenario({
  name: 'register',
  nodes: 3,
  clients: 3,
  durationMs: 10_000,
  process: register,
  workload: {
    draw: ({ client, clients, random, totalUs }) => ({
      mode: 'closed',
      operations: Array.from({ length: totalUs / 10_000 }, (_, i) => ({
        waitUs: random.below(20_000),
        op: random.below(3) === 0 ? { f: 'write', value: 1 + client + clients * i } : { f: 'read' },
      })),
    }),
  },
  faults: [partitions(), lossyLinks()],
  properties: [linearizable('cas-register'), progress],
});
