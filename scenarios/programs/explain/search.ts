/** Orders the experiments that look for the cause of a violation. The first proof ends the search. */
import { callsIn, type CallLines } from '../../../reports/programs/focus.ts';
import { needsRequest } from '../../../sim/faults/targets.ts';
import { faultsOf } from '../../engine/author/plan-parts.ts';
import { withoutEpisodes } from '../../engine/replay/rerun.ts';
import type { Result } from './evidence.ts';
import { countOf, formatCount, variants } from './evidence.ts';
import { faultWindow } from './fault-window.ts';
import type { ExperimentRunner } from './experiment-runner.ts';
import { noRace } from './no-race.ts';
import { race } from './race.ts';
import { withCallsAt, withOtherDelays, type Setup } from './setup.ts';
import {
  apart,
  apartByEnds,
  earlierCall,
  laterCall,
  laterRequest,
  racingRequests,
  type Shift,
} from './shifts.ts';
import {
  faultSwitches,
  messageSwitches,
  onlyDelays,
  stubSwitches,
  switchedOff,
  wholeStubSwitches,
} from './switches.ts';

/** If there are more calls than this, only those in the focus of the timeline are moved. */
const callsMax = 4;

/** Null if no change removes the violation. @throws OutOfRuns */
export function search(runner: ExperimentRunner): Result | null {
  const calm = calmSetup(runner);
  const needsFaults = runner.run(calm).verdict !== 'failed';
  return (
    (needsFaults ? (reordered(runner, calm) ?? withFaults(runner)) : null) ??
    firstOf([...stubSwitches(runner), ...wholeStubSwitches(runner)], (one) => switchedOff(runner, one)) ??
    (needsFaults ? null : withoutAnyFault(runner, calm)) ??
    firstOf(messageSwitches(runner), (one) => switchedOff(runner, one)) ??
    tooRare(runner)
  );
}

/**
 * The run without its faults. A fault that holds up a client also moves that client's later calls. If the run
 * fails with the calls at those times, the fault was a bystander.
 */
function calmSetup(runner: ExperimentRunner): Setup {
  const faults = faultsOf(runner.setup.plan).map(({ id }) => id);
  const calm = withoutEpisodes(runner.setup, faults);
  const calls = callsIn(runner.base.log);
  if (calls.length < 2 || runner.run(calm).verdict === 'failed') return calm;
  const atSameTimes = withCallsAt(calm, new Map(calls.map(({ call, fromUs }) => [call, fromUs])));
  return runner.run(atSameTimes).verdict === 'failed' ? atSameTimes : calm;
}

/**
 * A fault may only have changed the order of calls. If they fail in that order without it, it is a bystander.
 */
function reordered(runner: ExperimentRunner, calm: Setup): Result | null {
  const serial = apartByEnds(calm, callsIn(runner.base.log));
  return serial === null ? null : noRace(runner, serial);
}

/** A fault that only delays may just widen the window of a race between calls. Then the race says more. */
function withFaults(runner: ExperimentRunner): Result | null {
  const faults = faultSwitches(runner);
  const calls = callsIn(runner.base.log);
  const overlapping = movable(runner, calls).filter((call) =>
    calls.some((other) => other.fromUs <= call.fromUs && other !== call && other.toUs >= call.fromUs),
  );
  const onlyDelay = runner.base.record.faults.every(onlyDelays);
  const ofRace = (): Result | null =>
    firstOf(overlapping.slice(-1), (call) => conditionOf(race(runner, runner.setup, laterCall(call, calls))));
  // The last fault is the nearest to the violation. A crash comes before faults that only prepare it.
  const inOrder = faults
    .toReversed()
    .sort((a, b) => Number(b.line!.fault!.kills) - Number(a.line!.fault!.kills));
  // A fault that is aimed at a request has no instant that could be moved.
  const aimed = faultsOf(runner.setup.plan).filter(needsRequest);
  const ofFault = (): Result | null =>
    firstOf(inOrder, (one) =>
      aimed.some(({ id }) => id === one.line!.fault!.episode)
        ? switchedOff(runner, { ...one, clause: one.line!.fault!.clause })
        : faultWindow(runner, one.line!),
    );
  return onlyDelay ? (ofRace() ?? ofFault()) : (ofFault() ?? ofRace());
}

function withoutAnyFault(runner: ExperimentRunner, calm: Setup): Result | null {
  const calls = callsIn(runner.base.log);
  const serial = apart(calm, calls);
  const moved = movable(runner, calls).toReversed();
  const later = (call: CallLines): Shift => laterCall(call, calls, calls.slice(calls.indexOf(call) + 1));
  if (runner.run(serial).verdict !== 'failed')
    return firstOf(moved, (call) => {
      const found = race(runner, calm, later(call));
      return found?.outcome === 'order' ? noRace(runner, found.setup) : found;
    });
  // The calls do not race with each other. Each may still race with itself, with a timer or with the start.
  const inSerial = [
    ...racingRequests(runner.run(serial)).map((line) => laterRequest(runner, line)),
    ...calls.slice(0, 1).map(later),
  ];
  const closer = moved.flatMap((call) => earlierCall(call, calls) ?? []);
  return (
    firstOf(inSerial, (shift) => conditionOf(race(runner, serial, shift))) ??
    firstOf(closer, (shift) => conditionOf(race(runner, calm, shift))) ??
    noRace(runner, serial)
  );
}

function movable({ focus }: ExperimentRunner, calls: readonly CallLines[]): readonly CallLines[] {
  const isInFocus = ({ call }: CallLines): boolean => focus.calls.some((one) => one.call === call);
  return calls.length <= callsMax ? calls : calls.filter(isInFocus);
}

function conditionOf(found: ReturnType<typeof race>): Result | null {
  return found?.outcome === 'order' ? null : found;
}

function firstOf<T>(candidates: readonly T[], experiment: (candidate: T) => Result | null): Result | null {
  for (const candidate of candidates) {
    const result = experiment(candidate);
    if (result !== null) return result;
  }
  return null;
}

/** Null if the run mostly fails under other delays. If it does not, no change can be told from chance. */
function tooRare(runner: ExperimentRunner): Result | null {
  const experiments = Array.from({ length: variants }, (_, variant) =>
    runner.run(withOtherDelays(runner.setup, variant)),
  );
  const count = countOf(experiments);
  if (2 * count.failed > count.runs) return null;
  const sentence = `The failure needs exact timing: with nothing changed but the network delays, the scenario failed in only ${formatCount(count)} runs. That is too few to prove a cause.`;
  return {
    outcome: 'none',
    sentences: () => [sentence],
    named: [],
    decides: null,
    nearest: null,
    failing: [],
  };
}
