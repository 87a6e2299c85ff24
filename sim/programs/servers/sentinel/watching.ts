/** Keeps in touch with a server: connects, asks, and decides whether it is down. */
import { CHANNEL, greet, hasData, hear } from './hello.ts';
import { readInfo } from './info.ts';
import type { Instance } from './instance.ts';
import { Master, Replica } from './instance.ts';
import type { Link } from './link.ts';
import { Connection } from './link.ts';
import { PERIODS } from './periods.ts';
import type { Answer } from './replies.ts';
import type { Sentinel } from './sentinel.ts';

/** More commands are not sent while so many have no answer. */
const PENDING_MAX = 100;

export function stayInTouch(sentinel: Sentinel, instance: Instance): void {
  reconnect(sentinel, instance);
  const { link } = instance;
  if (link.isDisconnected || link.pending >= PENDING_MAX) return;
  const nowMs = Date.now();
  if (hasData(instance) && nowMs - instance.infoAtMs > infoPeriodOf(instance))
    link.commands?.send(['INFO'], (answer) => {
      if (typeof answer === 'string') readInfo(sentinel, instance, answer);
    });
  const pingMs = Math.min(PERIODS.ping, instance.downAfterMs);
  if (nowMs - link.answeredAtMs > pingMs && nowMs - link.pingedAtMs > pingMs / 2) ping(link);
  if (nowMs - instance.publishedAtMs > PERIODS.publish) greet(sentinel, instance);
}

/** Replicas are watched closely while their master is down. */
function infoPeriodOf(instance: Instance): number {
  if (!(instance instanceof Replica)) return PERIODS.info;
  const { isAgreedDown, isFailingOver } = instance.master;
  return isAgreedDown || isFailingOver || instance.linkDownMs !== 0 ? 1_000 : PERIODS.info;
}

function ping(link: Link): void {
  const nowMs = Date.now();
  link.pingedAtMs = nowMs;
  if (link.unansweredSinceMs === 0) link.unansweredSinceMs = nowMs;
  link.commands?.send(['PING'], (answer) => {
    link.answeredAtMs = Date.now();
    if (!isAlive(answer)) return;
    link.availableAtMs = link.answeredAtMs;
    link.unansweredSinceMs = 0;
  });
}

function isAlive(answer: Answer): boolean {
  if (answer === 'PONG') return true;
  const error = answer !== null && typeof answer === 'object' && 'error' in answer ? answer.error : '';
  return /^(LOADING|MASTERDOWN)/.test(error);
}

function reconnect(sentinel: Sentinel, instance: Instance): void {
  const { link, address } = instance;
  const nowMs = Date.now();
  if (!link.isDisconnected || nowMs - link.triedAtMs < PERIODS.ping) return;
  link.triedAtMs = nowMs;
  const open = (part: 'commands' | 'messages', otherwise?: (answer: Answer) => void): Connection => {
    const connection = new Connection(
      address,
      () => {
        if (link[part] !== connection) return;
        link[part] = null;
        link.isDisconnected = true;
      },
      () => sentinel.server.flush(),
      otherwise,
    );
    link[part] = connection;
    introduce(sentinel, instance, connection, part === 'commands' ? 'cmd' : 'pubsub');
    return connection;
  };
  if (link.commands === null) {
    open('commands');
    ping(link);
  }
  if (hasData(instance) && link.messages === null) {
    link.messageAtMs = nowMs;
    open('messages', (answer) => {
      link.messageAtMs = Date.now();
      if (Array.isArray(answer) && answer[0] === 'message') hear(sentinel, String(answer[2]));
    }).send(['SUBSCRIBE', CHANNEL]);
  }
  link.isDisconnected = false;
}

function introduce(sentinel: Sentinel, instance: Instance, connection: Connection, use: string): void {
  const { master } = instance as Replica;
  const password = hasData(instance)
    ? (instance instanceof Master ? instance : master).password
    : sentinel.server.settings.get('requirepass');
  if (password !== '') connection.send(['AUTH', password]);
  connection.send(['CLIENT', 'SETNAME', `sentinel-${sentinel.id.slice(0, 8)}-${use}`]);
}

/** Checks whether this Sentinel gets no answers. */
export function check(sentinel: Sentinel, instance: Instance): void {
  const { link, downAfterMs } = instance;
  const nowMs = Date.now();
  replaceSilent(link, downAfterMs, nowMs);
  const sinceMs = link.unansweredSinceMs || (link.isDisconnected ? link.availableAtMs : nowMs);
  const isDown = nowMs - sinceMs > downAfterMs || hasWrongRole(instance, nowMs);
  if (isDown === instance.isDown) return;
  instance.isDown = isDown;
  if (isDown) instance.downSinceMs = nowMs;
  sentinel.announce(isDown ? '+sdown' : '-sdown', instance);
}

/** A connection may be broken although it seems to be open. */
function replaceSilent(link: Link, downAfterMs: number, nowMs: number): void {
  const { commands, messages } = link;
  const isOld = (one: Connection | null): boolean =>
    one !== null && nowMs - one.openedAtMs > PERIODS.reconnect;
  const halfMs = downAfterMs / 2;
  const waits = link.unansweredSinceMs !== 0 && nowMs - link.unansweredSinceMs > halfMs;
  if (isOld(commands) && waits && nowMs - link.answeredAtMs > halfMs) link.closeCommands();
  if (isOld(messages) && nowMs - link.messageAtMs > 3 * PERIODS.publish) link.closeMessages();
}

/** A master that says for long that it is a replica. */
function hasWrongRole(instance: Instance, nowMs: number): boolean {
  if (!(instance instanceof Master) || instance.role === 'master') return false;
  return nowMs - instance.roleSinceMs > instance.downAfterMs + 2 * PERIODS.info;
}
