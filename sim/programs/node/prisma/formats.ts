/** What the releases of Prisma's engine expect of an adapter, where they differ. */

export interface Formats {
  readonly wantsParsedJson: boolean;
  readonly wantsIsoTimes: boolean;
  readonly errorKind: 'Postgres' | 'postgres';
}

export function formatsOf(version: string): Formats {
  return {
    wantsParsedJson: isBefore(version, 5, 15),
    wantsIsoTimes: !isBefore(version, 6, 8),
    errorKind: isBefore(version, 6, 4) ? 'Postgres' : 'postgres',
  };
}

export function isBefore(version: string, major: number, minor: number): boolean {
  const [first = 0, second = 0] = version.split('.').map(Number);
  return first === major ? second < minor : first < major;
}
