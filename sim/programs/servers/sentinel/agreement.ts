/** Sentinels agree that a master is down, and elect the one that replaces it. */
import type { Master } from './instance.ts';
import { APART_MS, PERIODS } from './periods.ts';
import type { Sentinel } from './sentinel.ts';

/** A peer's answer counts for this many periods of asking. */
const ANSWER_PERIODS = 5;

/** Whether enough Sentinels, this one among them, say that the master is down. */
export function agree(sentinel: Sentinel, master: Master): void {
  const agreeing = 1 + [...master.peers.values()].filter((peer) => peer.saysMasterIsDown).length;
  const isDown = master.isDown && agreeing >= master.quorum;
  if (isDown === master.isAgreedDown) return;
  master.isAgreedDown = isDown;
  if (isDown) {
    master.agreedDownSinceMs = Date.now();
    sentinel.announce('+odown', master, ` #quorum ${agreeing}/${master.quorum}`);
  } else sentinel.announce('-odown', master);
}

/**
 * Asks the others whether the master is down, and for their votes during an election.
 * @param isUrgent whether to ask again already
 */
export function ask(sentinel: Sentinel, master: Master, isUrgent: boolean): void {
  const { host, port } = master.address;
  for (const peer of master.peers.values()) {
    const passedMs = Date.now() - peer.askedAtMs;
    if (passedMs > ANSWER_PERIODS * PERIODS.ask) {
      peer.saysMasterIsDown = false;
      peer.leader = null;
    }
    if (!master.isDown || peer.link.isDisconnected || (!isUrgent && passedMs < PERIODS.ask)) continue;
    const candidate = master.isFailingOver ? sentinel.id : '*';
    const words = ['SENTINEL', 'is-master-down-by-addr', host, `${port}`, `${sentinel.epoch}`, candidate];
    peer.link.commands?.send(words, (answer) => {
      if (!Array.isArray(answer) || answer.length !== 3) return;
      const [isDown, leader, epoch] = answer as [number, string, number];
      peer.askedAtMs = Date.now();
      peer.saysMasterIsDown = isDown === 1;
      if (leader === '*') return;
      peer.leader = leader;
      peer.leaderEpoch = epoch;
    });
  }
}

/** Votes once in each epoch. @returns the vote, and its epoch */
export function vote(
  sentinel: Sentinel,
  master: Master,
  epoch: number,
  candidate: string,
): { readonly leader: string | null; readonly epoch: number } {
  sentinel.reach(epoch);
  if (master.leaderEpoch < epoch && sentinel.epoch <= epoch) {
    master.leader = candidate;
    master.leaderEpoch = sentinel.epoch;
    sentinel.save();
    sentinel.announce('+vote-for-leader', null, `${candidate} ${master.leaderEpoch}`);
    // This sentinel gives the candidate time before it tries itself.
    if (candidate !== sentinel.id) master.failoverAtMs = Date.now() + apart();
  }
  return { leader: master.leader, epoch: master.leaderEpoch };
}

export function apart(): number {
  return Math.floor(Math.random() * APART_MS);
}

/** Whether most of all Sentinels, and at least the quorum, have voted for this one. */
export function isElected(sentinel: Sentinel, master: Master): boolean {
  const votes = new Map<string, number>();
  const count = (leader: string): void => void votes.set(leader, (votes.get(leader) ?? 0) + 1);
  const winner = (): string | undefined => [...votes].sort(([, one], [, other]) => other - one)[0]?.[0];
  for (const { leader, leaderEpoch } of master.peers.values())
    if (leader !== null && leaderEpoch === sentinel.epoch) count(leader);
  const own = vote(sentinel, master, master.failoverEpoch, winner() ?? sentinel.id);
  if (own.leader !== null && own.epoch === master.failoverEpoch) count(own.leader);
  const least = Math.max(master.quorum, Math.floor((master.peers.size + 1) / 2) + 1);
  return winner() === sentinel.id && votes.get(sentinel.id)! >= least;
}
