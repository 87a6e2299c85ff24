/** All decisions of the machine. Each planted bug replaces one. */
import { barrierRules } from './barriers/rules.ts';
import type { BarrierRules } from './barriers/rules.ts';
import { lockRules } from './locks/rules.ts';
import type { LockRules } from './locks/rules.ts';
import { registerRules } from './registers/rules.ts';
import type { RegisterRules } from './registers/rules.ts';
import { sessionRules } from './session-rules.ts';
import type { SessionRules } from './session-rules.ts';
import { siblingRules } from './siblings/rules.ts';
import type { SiblingRules } from './siblings/rules.ts';

/** The parts of the state. A snapshot has one section for each. */
export type StateSection = 'sessions' | 'replies' | 'registers' | 'locks' | 'barriers' | 'siblings';

/** The decisions of each part of the machine. */
export interface MachineRules {
  readonly sessions: SessionRules;
  readonly registers: RegisterRules;
  readonly siblings: SiblingRules;
  readonly locks: LockRules;
  readonly barriers: BarrierRules;
  /**
   * The sections of a snapshot and of the state's digest, sessions before their replies: everything that
   * `apply` reads.
   */
  readonly sections: readonly StateSection[];
}

/** The correct decisions. */
export const machineRules: MachineRules = {
  sessions: sessionRules,
  registers: registerRules,
  siblings: siblingRules,
  locks: lockRules,
  barriers: barrierRules,
  sections: ['sessions', 'replies', 'registers', 'locks', 'barriers', 'siblings'],
};
