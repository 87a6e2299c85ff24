import { expect, test } from 'vitest';
import type { ClientMessage, ReportedMembers } from '../client-messages.ts';
import { Client } from './client.ts';

/** A client whose replicas are played by hand. The group knows replica 3 at the address `at3`. */
class Bench {
  nowUs = 0;
  wanted: string[] = [];
  /** The ids that the client expects at these addresses. */
  expected: number[] = [];
  readonly client: Client;
  readonly #nodes = new Map<string, number>();
  #sent: { readonly to: number; readonly message: ClientMessage }[] = [];

  constructor(...addresses: string[]) {
    const addressesOf = ({ voters }: ReportedMembers) => new Map(voters.map((id) => [id, `at${id}`]));
    const following = { addresses, addressesOf };
    const random = { below: () => 0, between: (least: number) => least } as never;
    this.client = new Client({ servers: [...addresses.keys()], following, node: 9, boot: 1 }, random);
    this.drain();
  }

  drain(): void {
    this.client.drain({
      send: (to, message) => this.#sent.push({ to, message }),
      done: () => {},
      connect: (wanted) => {
        this.wanted = [...wanted.values()].map(({ address }) => address);
        this.expected = [...wanted.values()].map(({ id }) => id);
        for (const [node, { address }] of wanted) this.#nodes.set(address, node);
      },
    });
  }

  /** Takes the messages that were sent to an address. */
  take(address: string): ClientMessage[] {
    this.drain();
    const taken = this.#sent.filter(({ to }) => to === this.#nodes.get(address));
    this.#sent = this.#sent.filter((one) => !taken.includes(one));
    return taken.map(({ message }) => message);
  }

  say(address: string, message: ClientMessage): void {
    this.client.receive(this.nowUs, this.#nodes.get(address)!, message);
    this.drain();
  }

  connect(address: string, id: number, level = 3): void {
    this.client.connected(this.nowUs, this.#nodes.get(address)!, id, level);
  }

  /** The replica accepts the client, and answers its first question. */
  meet(address: string, id: number, value: ReportedMembers): void {
    this.connect(address, id);
    const [{ nonce }] = this.take(address) as [{ nonce: number } & ClientMessage];
    this.say(address, { type: 'welcome', nonce, boot: 1, leader: -1 });
    const [{ attempt }] = this.take(address) as [{ attempt: number } & ClientMessage];
    this.say(address, { type: 'reply', boot: 1, attempt, value, place: 0 });
  }

  announce(address: string, value: ReportedMembers): void {
    this.say(address, { type: 'reply', boot: 1, attempt: 0, value, place: 0 });
  }

  lose(address: string): void {
    this.client.unreachable(this.nowUs, this.#nodes.get(address)!);
    this.drain();
  }

  wait(us: number): void {
    this.nowUs += us;
    this.client.wake(this.nowUs);
  }
}

const reported = (since: number, voters: number[], committed = true): ReportedMembers => ({
  voters,
  learners: [],
  since,
  committed,
});

/** The only replica was replaced by replica 1. */
function moved(): Bench {
  const bench = new Bench('at0');
  bench.meet('at0', 0, reported(0, [0]));
  bench.announce('at0', reported(9, [1]));
  bench.meet('at1', 1, reported(9, [1]));
  return bench;
}

test('an idle client follows an announcement, and leaves the old replica when the new one answers', () => {
  expect(moved().wanted).toEqual(['at1']);
});

test('an idle client asks again, because replicas of an older release announce nothing', () => {
  const bench = moved();
  bench.wait(2_000_000);
  expect(bench.take('at1')).toMatchObject([{ type: 'members' }]);
});

test('a replica of the first release is never asked for the members', () => {
  const bench = new Bench('at0', 'at1');
  bench.connect('at0', 0, 1);
  bench.meet('at1', 1, reported(0, [0, 1]));
  bench.lose('at1');
  bench.wait(10_000_000);
  expect(bench.take('at0')).toEqual([]);
  expect(bench.wanted).toEqual(['at0', 'at1']);
});

test('the client corrects the ids that it expects, because the first release insists on them', () => {
  const bench = new Bench('at2', 'at0');
  bench.meet('at2', 2, reported(0, [0, 1, 2]));
  expect(bench.wanted).toEqual(['at2', 'at0', 'at1']);
  expect(bench.expected).toEqual([2, 0, 1]);
});

test('while a member is silent, the given addresses are tried too, and members of long ago are not', () => {
  const bench = moved();
  bench.lose('at1');
  expect(bench.wanted).toEqual(['at0', 'at1']);
  bench.meet('at0', 0, reported(4, [0, 5]));
  expect(bench.wanted).toEqual(['at0', 'at1']);
});

test('members that are not committed take the place of nobody, and do not hide later ones', () => {
  const bench = moved();
  bench.announce('at1', reported(30, [2], false));
  expect(bench.wanted).toEqual(expect.arrayContaining(['at1', 'at2']));
  bench.announce('at1', reported(20, [1, 3]));
  bench.meet('at3', 3, reported(20, [1, 3]));
  expect(bench.wanted).toEqual(['at1', 'at3']);
});

test('a given address that works is kept, whatever the group calls that replica', () => {
  const bench = new Bench('tunnel-to-1', 'tunnel-to-0');
  bench.meet('tunnel-to-1', 1, reported(0, [0, 1]));
  bench.meet('tunnel-to-0', 0, reported(0, [0, 1]));
  expect(bench.wanted).toEqual(['tunnel-to-1', 'tunnel-to-0']);
  bench.client.submit(0, 1, { f: 'get', key: 'a' });
  const [{ nonce }] = bench.take('tunnel-to-1') as [{ nonce: number } & ClientMessage];
  bench.say('tunnel-to-1', { type: 'welcome', nonce, boot: 1, leader: 0 });
  expect(bench.take('tunnel-to-0')).toMatchObject([{ type: 'hello' }]);
});
