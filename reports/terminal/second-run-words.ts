/** Tells why a failing run has other faults or clients than its seed has drawn. */
import type { SecondRun } from '../result/tally.ts';

export function secondRunSentence({ reason, nearMiss = '' }: SecondRun): string {
  switch (reason) {
    case 'lost-folder':
      return 'This is a second run of the seed. In the first, a power cut removed a synced file whose folder was not synced. This run syncs such folders, so its violation has another cause.';
    case 'no-clock-jump':
      return 'This is a second run of the seed. In the first, a clock jumped. This run fails at the same instant without that jump, so no clock is the cause.';
    case 'no-request':
      return 'This is a second run of the seed, with one more client. In the first run, no client sent a request after a healing, so progress could not be checked.';
    case 'near-miss':
      return `This is a second run of the seed. The first run came close to a violation, so Stormglass added faults aimed at that near miss: ${nearMiss}`;
  }
}
