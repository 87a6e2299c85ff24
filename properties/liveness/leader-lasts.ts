/** A healed group keeps its leader. Clients may not show that, because a request needs only a short term. */
import { side, type Evidence } from '../finding.ts';
import type { Handlers } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Setting } from './health.ts';
import type { Fail } from './obligation.ts';

/** A healing may depose a leader and its successor. Lost messages hardly ever depose one. */
const ELECTIONS_MAX = 5;

export function leaderLasts({ context, health, boundUs }: Setting, fail: Fail): Handlers {
  /** The elections since the latest healing that nobody had asked for, within twice the bound. */
  let elections: Evidence[] = [];
  /** A leader has begun a transfer, or was removed, since the last election. */
  let isAsked = false;
  return {
    healed: () => (elections = []),
    transferStarted: () => (isAsked = true),
    steppedDown: ({ reason }) => (isAsked ||= reason === 'removed'),
    leaderElected({ term }, { node, at }) {
      const counts = health.isHealed(node) && !isAsked;
      isAsked = false;
      if (!counts) return;
      const recent = elections.filter((one) => one.at > at - 2 * boundUs);
      elections = [...recent, { at, node, text: `became leader of term ${term}` }];
      if (elections.length <= ELECTIONS_MAX) return;
      const names = elections.map((one) => hostNamer(context)(one.node)).join(', ');
      const length = seconds(at - (elections[0]?.at ?? at));
      fail({
        rule: 'elections-go-on',
        message: `the group elected ${elections.length} leaders within ${length} (${names}), although no fault hit it and nobody asked for a transfer.`,
        expected: side('one leader stays', 'No fault was left among the servers.'),
        observed: side(`${elections.length} elections`, `They took place within ${length}.`),
        evidence: elections,
      });
    },
  };
}
