/** The details that findings in backends have. `reports/backends/layer.ts` says how reports treat them. */
import { detailOf, type Violation } from '../finding.ts';
import type { Fixes } from '../programs/data/fixes.ts';
import type { TrialReport } from './data/trial-report.ts';

export interface TrialDetail {
  /** The full report, of which `details` is the short form. A crash has none. */
  readonly trial?: TrialReport;
  /** For a race of two requests: possible fixes, such as a unique index. */
  readonly fixes?: Fixes;
  /** The one of the `details` that shows how to accept the finding in the scenario. */
  readonly acceptLine?: string;
}

declare module '../finding.ts' {
  interface Details {
    /** A finding of `atomicCalls()`. */
    trial: TrialDetail;
    /** A call has failed although no fault explains that. */
    'failed-call': {
      /** The message without the opening that all such findings share. */
      readonly shortMessage: string;
      /** The program logged no stack, so another error of the route may have the same `variant`. */
      readonly hasNoStack?: boolean;
    };
  }
}

/** Adds fields to the detail of a trial's violation. */
export function withTrialDetail<V extends Pick<Violation, 'detail'>>(violation: V, more: TrialDetail): V {
  return { ...violation, detail: { ...detailOf(violation, 'trial'), ...more, kind: 'trial' } };
}
