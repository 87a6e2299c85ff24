/**
 * A fault pauses or kills one of the workers that share a host. `slow` delays the files of all of them.
 * `freeze` is a pause whose end is not known yet, so the fault repeats `prolong` for as long as it lasts.
 */
export type ProcessHit = { how: 'pause' | 'kill' | 'slow' | 'freeze' | 'prolong'; us: number };
