/** The deadlines of the members of a group of the built-in replica. */
import type { Envelope } from '../../core/observe.ts';
import { inOrder } from '../in-order.ts';
import type { Watch } from '../property.ts';
import type { Setting } from './health.ts';
import { membersRespond } from './members-respond.ts';
import { Deadlines, type Fail, type Postpone } from './obligation.ts';
import { leaderIsElected, membersApply, repairsEnd } from './servers.ts';

/** @param groupBoundUs for what needs the whole group: an election, and a repair */
export function watchMembers(setting: Setting, groupBoundUs: number, fail: Fail, postpone?: Postpone): Watch {
  const ofGroup = { ...setting, boundUs: groupBoundUs };
  const rules = [
    leaderIsElected(ofGroup),
    membersApply(setting),
    repairsEnd(ofGroup),
    membersRespond(setting),
  ];
  const deadlines = new Deadlines(setting.context, rules, fail, postpone);
  const look = (_o: unknown, { at }: Envelope): void => deadlines.lookIfDue(at);
  const looks = { campaigned: look, heartbeatArrived: look, attemptArrived: look };
  return { on: inOrder([looks, ...rules.map(({ on = {} }) => on)]), end: ({ at }) => deadlines.look(at) };
}
