/** What the checkers for livelocks conclude about a follower, or about the elections of a group. */
import type { Violation } from '../../finding.ts';

export type Verdict =
  | { readonly is: 'fine' }
  /** The run can end without an answer. `why` is the rest of a sentence that begins with "because". */
  | { readonly is: 'not checked'; readonly why: string }
  /** The run must go on. `loop` is set if the same messages have come often enough to name them. */
  | { readonly is: 'open'; readonly loop?: () => Violation }
  | { readonly is: 'stuck'; readonly loop: () => Violation };

export interface Moment {
  readonly nowUs: number;
  /** When the clients' calls were over. Infinity: they are not. */
  readonly restedUs: number;
}

/** The reason that both checkers give if the latest leader is gone, and none has followed it. */
export const NO_LEADER = 'no replica was seen to lead after the faults';

export function notChecked(why: string): Verdict {
  return { is: 'not checked', why };
}
