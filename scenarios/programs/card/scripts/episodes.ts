/**
 * Turns a *script*, which is a run that injects one fault at one step of a user's lock, into the fault
 * episodes of a plan. Observations of the run trigger them. The fault begins at the nth `cardMoment`, which
 * marks the step. Most faults end at `cardResumed`, when competing callers have taken the lock. The scene
 * `orphan` also kills a holder beforehand, at `cardDoomed`.
 */
import type { CardObservation } from '../../../../properties/programs/data/card-observations.ts';
import type { Draft, Fault } from '../../../../sim/faults/faults.ts';
import { hosts, matched } from '../../../../sim/faults/targets.ts';
import { hostFaults, processFaults } from '../faults.ts';
import type { Setting } from '../setting.ts';
import type { ListedScript } from './list.ts';
import { durationUsOf, recoversWithinUs, waitsForRivals, type ScriptFault } from './script.ts';

type Planned = Pick<ListedScript, 'script' | 'servers' | 'isRenewal'>;

export function episodesOf(planned: Planned, setting: Setting): readonly Draft[] {
  const { servers, script } = planned;
  const { scene, fault, moment = 0 } = script;
  const on = (kind: CardObservation['kind'], nth: number, how: ScriptFault): Draft => ({
    fault: faultOf(how, planned, setting).id,
    when: { match: { on: 'observation', kind }, nth, afterUs: 0, delayUs: 0 },
    durationUs: durationUsOf(scene, how, setting),
    ...((waitsForRivals(how) || scene.name === 'outage') && { until: 'cardResumed' }),
    target: servers === undefined ? matched : hosts(...servers),
    args: {},
  });
  return [
    ...(scene.name === 'orphan' ? [on('cardDoomed', 1, 'kill')] : []),
    ...(fault === undefined ? [] : [on('cardMoment', moment + 1, fault)]),
  ];
}

/** Returns when the fault phase may end. Its end heals all faults, so it must not cut the script's short. */
export function faultsEndUs({ script: { scene, fault, aim } }: Planned, setting: Setting): number {
  const beginsUs = aim.step?.atUs ?? setting.startUs + recoversWithinUs(setting);
  return beginsUs + (fault === undefined ? 0 : durationUsOf(scene, fault, setting)) + setting.unitUs / 10;
}

function faultOf(fault: ScriptFault, { isRenewal }: Planned, { serverHosts, renews }: Setting): Fault {
  if (serverHosts.length === 0) return fault === 'kill' ? processFaults.kill : processFaults.freeze;
  const lost = renews && isRenewal === true ? hostFaults.lostRenewal : hostFaults.lostResponse;
  const { longPause: pause, kill, held, lostRequest: dropped, cutOff: cut, powerCut } = hostFaults;
  const ofServers = { 'server-cut': cut, 'server-kill': kill, restart: kill, 'power-cut': powerCut };
  return { pause, overtaken: pause, vacated: pause, kill, lost, held, dropped, cut, ...ofServers }[fault];
}
