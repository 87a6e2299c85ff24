/** Stands in the place of a near miss if the first run has failed after it lost a synced file. */
export const FOLDERS_SYNCED = 'lost-folder';

/**
 * Tells why a failing run has faults or a client that its seed did not draw.
 * @param nearMiss empty if the first run had none, but left progress undecided
 */
export function nearMissSentence(nearMiss: string): string {
  if (nearMiss === FOLDERS_SYNCED)
    return 'This is a second run of the seed. In the first, a power cut removed a synced file whose folder was not synced. This run syncs such folders, so its violation has another cause.';
  if (nearMiss === '')
    return 'This is a second run of the seed, with one more client. In the first run, no client sent a request after a healing, so progress could not be checked.';
  return `This is a second run of the seed. The first run came close to a violation, so Stormglass added faults aimed at that near miss: ${nearMiss}`;
}
