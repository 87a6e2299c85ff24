/** What healthy servers owe: to be ready, to have a leader, and to catch up with the log. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Evidence } from '../finding.ts';
import { LogBook } from '../raft/log-book.ts';
import { hostNamer } from '../words.ts';
import { leaderIn, timesFor, type ServerState, type Setting } from './health.ts';
import type { Rule } from './obligation.ts';
import { Readiness } from './readiness.ts';

/** Each server gets ready once all hosts are healed. Before that, it may need one that is not. */
export function serversGetReady({ context, health, boundUs }: Setting): Rule {
  const { notReady } = Readiness.of(context);
  return {
    *open() {
      for (const [node, { since: at, why }] of notReady) {
        const fromUs = Math.max(at, health.allHealedAt);
        const owed = why === null ? 'started again' : `become ready (${why})`;
        const since = { at, node, text: 'was not ready from here on' };
        yield { rule: 'not-ready', debtor: node, owed, since, fromUs, dueUs: fromUs + boundUs };
      }
    },
  };
}

/** Each healed server learns what was committed at the healing. */
export function commitsSpread({ context, health, checked, boundUs }: Setting): Rule {
  const { committed } = LogBook.of(context);
  let entry = 0;
  /** Who joins later has less time to catch up, and who leaves need not. */
  let membersThen: readonly ServerState[] = [];
  return {
    on: {
      healed() {
        entry = committed.last;
        membersThen = entry === 0 ? [] : health.members();
      },
    },
    *open(at) {
      const times = { fromUs: health.healedAt, dueUs: health.healedAt + boundUs };
      if (membersThen.length === 0) return;
      for (const server of health.members()) {
        const { node, commit } = server;
        if (commit >= entry || !membersThen.includes(server) || !health.isHealed(node)) continue;
        if (health.isGone(node)) continue;
        yield {
          rule: 'left-behind',
          debtor: node,
          owed: `caught up with entry ${entry}`,
          since: committed.evidenceAt(entry),
          note: `That entry was committed by then, but its commit index is ${commit}.`,
          about: { host: hostNamer(context)(node), entry },
          ...times,
        };
      }
      if (at <= times.dueUs) return;
      checked.count += 1;
      membersThen = [];
    },
  };
}

/** Each member has one committed entry to apply at a time, and then gets the newest one. */
export function membersApply(setting: Setting): Rule {
  const { context, health } = setting;
  const { committed } = LogBook.of(context);
  /** Both by server. */
  const applied: number[] = [];
  const targets: { readonly entry: number; readonly at: number }[] = [];
  const reached = (o: ObservationOf<'applied' | 'snapshotRestored'>, e: Envelope): void => {
    applied[e.node] = o.index;
  };
  return {
    on: { applied: reached, snapshotRestored: reached, recovered: (_o, e) => (applied[e.node] = 0) },
    *open(at) {
      for (const { node, commit } of health.servers) {
        const index = applied[node] ?? 0;
        if (index >= (targets[node]?.entry ?? 0)) targets[node] = { entry: committed.last, at };
        const { entry, at: since } = targets[node] ?? { entry: 0, at };
        if (index >= entry || leaderIn(setting) === undefined) continue;
        yield {
          rule: 'not-applied',
          owed: `applied the committed entry ${entry}`,
          since: committed.evidenceAt(entry),
          note: `It has applied up to ${index}, and its commit index is ${commit}.`,
          about: { host: hostNamer(context)(node), entry },
          ...timesFor(setting, node, since),
        };
      }
    },
  };
}

/** A member that repairs its log neither votes nor counts, so an endless repair costs a voter. */
export function repairsEnd(setting: Setting): Rule {
  /** By server. */
  const repairs = new Map<number, Evidence>();
  return {
    on: {
      recovered({ repairing }, { node, at }) {
        if (repairing) repairs.set(node, { at, node, text: 'began to repair its log' });
        else repairs.delete(node);
      },
      rejoined: (_o, { node }) => repairs.delete(node),
    },
    *open() {
      for (const [node, since] of leaderIn(setting) === undefined ? [] : repairs)
        yield { rule: 'not-repaired', owed: 'repaired its log', since, ...timesFor(setting, node, since.at) };
    },
  };
}

/** Clients may not show that a group has no leader, because none may be asking. */
export function leaderIsElected(setting: Setting): Rule {
  const { health, ableSince, boundUs } = setting;
  /** When an able server was last known to lead. */
  let ledAt = 0;
  return {
    on: {
      steppedDown(_o, { node, at }) {
        if (ableSince(node) < Infinity) ledAt = at;
      },
    },
    *open(at) {
      if (leaderIn(setting) !== undefined) ledAt = at;
      const ableUs = Math.min(...health.servers.map(({ node }) => ableSince(node)));
      const node = health.servers.find((one) => ableSince(one.node) === ableUs)?.node ?? 0;
      const fromUs = Math.max(ledAt, ableUs);
      const since = { at: fromUs, node, text: 'could reach a majority, in which no server led' };
      const owed = 'found a leader';
      yield { rule: 'no-leader', debtor: node, owed, since, about: {}, fromUs, dueUs: fromUs + boundUs };
    },
  };
}
