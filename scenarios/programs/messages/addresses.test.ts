import { describe, expect, test } from 'vitest';
import { HeardRun, type Host } from './heard-run.test-support.ts';

/** Its address may have GROUP, FROM, TO, TYPE, SERIAL and TOKEN. After `#` comes a namespace of Socket.IO. */
class AddressedRun extends HeardRun {
  group = 0;
  #serial = 0;
  readonly #address: string;

  constructor(address: string) {
    super();
    this.#address = address;
  }

  override call(from: Host, to: Host, type: string, request: object, reply?: object): this {
    this.#serial += 1;
    const id = this.#serial;
    const values = {
      GROUP: this.group,
      FROM: from,
      TO: to,
      TYPE: type.slice(1),
      SERIAL: id,
      TOKEN: `${'x-'.repeat(id % 3)}${id}`,
    };
    const address = this.#address.replace(/[A-Z]+/g, (name) => `${values[name as keyof typeof values]}`);
    if (address.startsWith('?')) return super.call(from, to, type + address, request, reply);
    const [route = '', namespace] = address.split('#');
    const encoded = (kind: number, body: object) =>
      namespace ? Buffer.from(`4${kind}${namespace},${id}${JSON.stringify([body])}`) : { id, ...body };
    this.send(from, to, encoded(2, request), { transport: 'WebSocket', route });
    return reply ? this.send(to, from, encoded(3, reply), { transport: 'WebSocket', route }) : this;
  }

  inGroup(group: number): this {
    this.group = group;
    return this;
  }

  /** `first` commits an entry in term 1, and then `second` leads term 2. */
  changesLeader(first: Host, second: Host): this {
    return this.elects('c', first, 1)
      .appends(first, 'c', 1, { entries: [[1, this.group]] }, true)
      .appends(first, second, 1, { entries: [[1, this.group]], commit: 1 }, true)
      .elects('c', second, 2, [1, 1]);
  }
}

describe.each([
  '/group-GROUP',
  '/raft?g=GROUP',
  '/io#/GROUP',
  '?g=GROUP',
  '/GROUP-TO?k=SERIAL',
  '/TOKEN-GROUP',
])('two groups at %s', (address) => {
  const both = () => new AddressedRun(address).changesLeader('a', 'b').inGroup(1).changesLeader('b', 'a');

  test('stay apart', () => {
    const run = both();
    expect([run.verdicts(), run.listener.hasGroupsAtAddresses]).toEqual([[], true]);
  });

  test('are each checked', () => {
    expect(
      both()
        .appends('b', 'c', 2, { after: [1, 1] })
        .verdicts(),
    ).toEqual(['election-safety']);
  });
});

describe.each(['/FROM', '/TO', '/raft?a=FROM&b=TO', '/TYPE', '/raft?k=SERIAL', '/io#/FROM', '?a=FROM'])(
  'one group at %s',
  (address) => {
    test('passes if it is correct', () => {
      const run = new AddressedRun(address).changesLeader('a', 'b');
      expect([run.verdicts(), run.listener.hasGroupsAtAddresses]).toEqual([[], false]);
    });

    test('fails for a second vote that came before it was known to be one group', () => {
      const run = new AddressedRun(address).elects('c', 'a', 1).votes('c', 'b', 1);
      run.elects('c', 'a', 2).elects('c', 'b', 3, [1, 2]);
      expect(run.verdicts()).toEqual(['vote-once']);
    });
  },
);

test('a run that cannot tell a peer from a group gives a warning', () => {
  expect(new AddressedRun('/FROM').elects('c', 'a', 1).votes('c', 'b', 1).verdicts()).toEqual(['vote-once?']);
});
