/** Tells why a failing run has faults or a client that its seed did not draw. */
export function nearMissSentence(nearMiss: string, property: string): string {
  if (property === 'progress')
    return `This is a second run of the seed, with one more client, because the first run could not check progress: ${nearMiss}`;
  return `This is a second run of the seed. The first run came close to a violation, so Stormglass added faults aimed at that near miss: ${nearMiss}`;
}
