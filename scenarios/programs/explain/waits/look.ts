/** Repeats a failing run, and looks at its programs just before the event that shows the violation. */
import type { KnownObservation, ObservationOf } from '../../../../core/observe.ts';
import type { Finding } from '../../../../properties/finding.ts';
import { type Request, requestsOf } from '../../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import { type Begun, type Moment, WaitWatch } from '../../../../sim/programs/index.ts';
import type { Scenario } from '../../../engine/author/scenario.ts';
import type { Pinned } from '../../../engine/replay/repro-fit.ts';
import type { RunOptions } from '../../../engine/run/run-contract.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

/** Repeats the failing run. */
export type Repeat = (options: RunOptions) => void;

export interface HostMoment extends Moment {
  readonly node: number;
}

export interface Look extends Begun {
  /** The event of the violation. A failed assertion ends its program, so the look is taken before it. */
  readonly now: Moment;
  readonly record: RunRecord;
  readonly requests: readonly Request[];
  readonly events: readonly HostMoment[];
  readonly crashes: readonly HostMoment[];
}

export function repeaterOf(scenario: Scenario, run: Pinned, onProgress: () => void): Repeat {
  const { plan, decisions, resolutions } = run;
  const same = {
    plan,
    decisions,
    withTimeline: false,
    onProgress,
    ...(resolutions.length > 0 && { resolutions }),
  };
  return (options) => void runSeed(scenario, plan.world.seed, { ...same, ...options });
}

/** Null if the run ends before that event. */
export function lookAt(scenario: Scenario, { plan }: Pinned, finding: Finding, repeat: Repeat): Look | null {
  const watch = new WaitWatch();
  const recorder = recorderOf(scenario, plan);
  recorder.wantsStacks = false;
  const events: HostMoment[] = [];
  let begun = null as Begun | null;
  watch.during(() =>
    repeat({
      recorder,
      until: finding.seq,
      onEntering(seq, at, node) {
        watch.enter({ seq, at });
        if (seq > 0) events.push({ seq, at, node });
      },
      onBeforeLast: () => void (begun = watch.look()),
    }),
  );
  if (begun === null) return null;
  const record = recorder.record(scenario.name, plan.world.seed, plan.world);
  const crashes = observed(record, 'crashed').map(({ moment }) => moment);
  const now = { seq: finding.seq, at: finding.at };
  return { ...begun, now, record, requests: requestsOf(record), events, crashes };
}

export function momentOf({ steps }: RunRecord, step: number): HostMoment {
  return { seq: steps.seq[step]!, at: steps.at[step]!, node: steps.host[step]! };
}

export function observed<Kind extends KnownObservation['kind']>(
  record: RunRecord,
  kind: Kind,
): { readonly moment: HostMoment; readonly observation: ObservationOf<Kind> }[] {
  return record.observations
    .filter(({ observation }) => observation.kind === kind)
    .map(({ step, observation }) => ({
      moment: momentOf(record, step),
      observation: observation as ObservationOf<Kind>,
    }));
}

/** The first crash of the host after that event. */
export function crashAfter({ crashes }: Look, node: number, seq: number): HostMoment | undefined {
  return crashes.find((crash) => crash.node === node && crash.seq > seq);
}
