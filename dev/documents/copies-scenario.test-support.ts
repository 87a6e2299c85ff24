/** The protocol of docs/pictures/states.png. n1 adopts a copy of the log that is out of date. */
export const copiesScenario = `import { protocol, scenario } from 'stormglass';

type Message =
  | { type: 'append'; entry: string }
  | { type: 'copy'; log: string[] }
  | { type: 'commit'; length: number };
const copies = protocol<Message, { kind: 'commits'; length: number; held: number }>();

const server = copies.process(({ node, clock, timers, transport, emit }) => {
  let log: string[] = [];
  let committed = 0;
  let round = 0;
  const later = () => timers.set(0, clock.monotonicUs() + 20_000);
  const broadcast = (message: Message) => [2, 1].forEach((to) => transport.send(to, message));
  return {
    start() {
      if (node === 0) later();
    },
    wake() {
      round += 1;
      if (round <= 3) {
        log.push('e' + round);
        broadcast({ type: 'append', entry: 'e' + round });
      } else if (round === 4) transport.send(1, { type: 'copy', log: log.slice(0, 1) });
      else {
        committed = log.length;
        transport.send(1, { type: 'commit', length: committed });
      }
      later();
    },
    receive(_from, message) {
      if (message.type === 'append') log.push(message.entry);
      if (message.type === 'copy') log = [...message.log];
      if (message.type !== 'commit') return;
      committed = message.length;
      emit({ kind: 'commits', length: committed, held: log.length });
    },
    describe: () => ({ role: node === 0 ? 'primary' : 'backup', committed, log }),
  };
});

const holdsCommitted = copies.property('holds-committed', {
  start: () => null,
  on: {
    commits: (_, { length, held }, fail) =>
      held >= length ? null : fail('A backup holds ' + held + ' of ' + length + ' committed entries.'),
  },
});

export default scenario({
  name: 'copies',
  nodes: 3,
  durationMs: 1_000,
  network: {
    delay: { minUs: 2_000, maxUs: 5_000, tailPpm: 0, tailMaxUs: 0 },
    lossPpm: 0,
    duplicationPpm: 0,
    reorderPpm: 0,
  },
  process: server,
  properties: [holdsCommitted],
});
`;
