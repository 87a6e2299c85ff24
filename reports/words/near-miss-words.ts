/** Tells why a failing run has faults that its seed did not draw. */
export function nearMissSentence(nearMiss: string): string {
  return `This is a second run of the seed, with faults aimed at a near miss of the first: ${nearMiss}`;
}
