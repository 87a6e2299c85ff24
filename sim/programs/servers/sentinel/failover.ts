/** Replaces a master that is down by one of its replicas, step by step. */
import { apart, isElected } from './agreement.ts';
import type { Master, Replica } from './instance.ts';
import { follow } from './orders.ts';
import { PERIODS } from './periods.ts';
import type { Sentinel } from './sentinel.ts';

/** A replica is promoted only if its last answers are at most this many periods old. */
const FRESH_PERIODS = { ping: 5, info: 3 };
/** A replica may have lost its master this many times `downAfterMs` before the master was found down. */
const LINK_DOWN_FACTOR = 10;

/** @returns whether a failover begins */
export function startIfNeeded(sentinel: Sentinel, master: Master): boolean {
  if (!master.isAgreedDown || master.isFailingOver) return false;
  if (Date.now() - master.failoverAtMs < 2 * master.failoverTimeoutMs) return false;
  start(sentinel, master);
  return true;
}

export function start(sentinel: Sentinel, master: Master): void {
  sentinel.epoch += 1;
  master.failoverEpoch = sentinel.epoch;
  master.enter('wait_start');
  sentinel.announce('+new-epoch', null, String(sentinel.epoch));
  sentinel.announce('+try-failover', master);
  master.failoverAtMs = Date.now() + apart();
}

function abort(sentinel: Sentinel, master: Master, event: string): void {
  sentinel.announce(event, master);
  master.enter('none');
  master.isForced = false;
  if (master.promoted !== null) master.promoted.isPromoted = false;
  master.promoted = null;
}

/** The replica to promote: that with the best priority, and then that with the most data. */
export function choose(master: Master): Replica | null {
  const nowMs = Date.now();
  const downMs = (master.isDown ? nowMs - master.downSinceMs : 0) + LINK_DOWN_FACTOR * master.downAfterMs;
  const infoMs = master.isDown ? FRESH_PERIODS.ping * PERIODS.ping : FRESH_PERIODS.info * PERIODS.info;
  const fit = [...master.replicas.values()].filter(
    ({ isDown, link, priority, infoAtMs, linkDownMs }) =>
      !isDown &&
      !link.isDisconnected &&
      nowMs - link.availableAtMs <= FRESH_PERIODS.ping * PERIODS.ping &&
      priority !== 0 &&
      nowMs - infoAtMs <= infoMs &&
      linkDownMs <= downMs,
  );
  const order = (one: Replica, other: Replica): number =>
    one.priority - other.priority || other.offset - one.offset || (one.runId < other.runId ? -1 : 1);
  return fit.sort(order)[0] ?? null;
}

export function advance(sentinel: Sentinel, master: Master): void {
  steps[master.state]?.(sentinel, master);
}

const steps: { readonly [state: string]: (sentinel: Sentinel, master: Master) => void } = {
  wait_start: elect,
  select_slave: select,
  send_slaveof_noone: promote,
  wait_promotion(sentinel, master) {
    if (isLate(master)) abort(sentinel, master, '-failover-abort-slave-timeout');
  },
  reconf_slaves: turn,
};

function isLate({ stateSinceMs, failoverTimeoutMs }: Master): boolean {
  return Date.now() - stateSinceMs > failoverTimeoutMs;
}

function elect(sentinel: Sentinel, master: Master): void {
  if (!isElected(sentinel, master) && !master.isForced) {
    const mostMs = Math.min(PERIODS.election, master.failoverTimeoutMs);
    if (Date.now() - master.failoverAtMs > mostMs) abort(sentinel, master, '-failover-abort-not-elected');
    return;
  }
  sentinel.announce('+elected-leader', master);
  master.enter('select_slave');
  sentinel.announce('+failover-state-select-slave', master);
}

function select(sentinel: Sentinel, master: Master): void {
  const replica = choose(master);
  if (replica === null) {
    abort(sentinel, master, '-failover-abort-no-good-slave');
    return;
  }
  sentinel.announce('+selected-slave', replica);
  replica.isPromoted = true;
  master.promoted = replica;
  master.enter('send_slaveof_noone');
  sentinel.announce('+failover-state-send-slaveof-noone', replica);
}

function promote(sentinel: Sentinel, master: Master): void {
  const replica = master.promoted!;
  if (replica.link.isDisconnected || !follow(replica, null)) {
    if (isLate(master)) abort(sentinel, master, '-failover-abort-slave-timeout');
    return;
  }
  sentinel.announce('+failover-state-wait-promotion', replica);
  master.enter('wait_promotion');
}

/** The other replicas follow the promoted one: `parallel-syncs` at a time, because each copies all data. */
function turn(sentinel: Sentinel, master: Master): void {
  const replicas = [...master.replicas.values()];
  let turning = replicas.filter(({ change }) => change === 'sent' || change === 'inprog').length;
  for (const replica of replicas) {
    if (turning >= master.parallelSyncs) break;
    if (replica.isPromoted || replica.change === 'done') continue;
    if (replica.change === 'sent' && Date.now() - replica.changedAtMs > PERIODS.change) {
      sentinel.announce('-slave-reconf-sent-timeout', replica);
      replica.change = 'done';
    }
    if (replica.change !== null || !order(sentinel, replica, '+slave-reconf-sent')) continue;
    turning += 1;
  }
  endIfDone(sentinel, master);
}

function order(sentinel: Sentinel, replica: Replica, event: string): boolean {
  if (replica.link.isDisconnected || !follow(replica, replica.master.promoted!.address)) return false;
  replica.change = 'sent';
  replica.changedAtMs = Date.now();
  sentinel.announce(event, replica);
  return true;
}

function endIfDone(sentinel: Sentinel, master: Master): void {
  if (master.promoted === null || master.promoted.isDown) return;
  const left = [...master.replicas.values()].filter(
    ({ isPromoted, change, isDown }) => !isPromoted && change !== 'done' && !isDown,
  );
  const late = isLate(master);
  if (late) sentinel.announce('+failover-end-for-timeout', master);
  if (left.length > 0 && !late) return;
  sentinel.announce('+failover-end', master);
  master.enter('update_config');
  if (!late) return;
  for (const replica of master.replicas.values())
    if (!replica.isPromoted && replica.change === null) order(sentinel, replica, '+slave-reconf-sent-be');
}

/** Watches the promoted replica as the master from now on. */
export function end(sentinel: Sentinel, master: Master): void {
  const { address } = master.promoted ?? master;
  sentinel.announceSwitch(master, address);
  sentinel.switchTo(master, address);
}
