/** Lets the masking of reports learn what programs compute from secrets, such as the signature of a token. */

export interface SecretsWatcher {
  /** Whether runs may hold a real secret. */
  isNeeded(): boolean;
  /** The name of a secret that is among these bytes. */
  secretIn(bytes: Buffer): string | undefined;
  /** A program has made these bytes with the secret of this name. */
  made(name: string, bytes: Buffer): void;
}

let watcher: SecretsWatcher | null = null;

export function watchUsesOfSecrets(given: SecretsWatcher): void {
  watcher = given;
}

export function secretsWatcher(): SecretsWatcher | null {
  return watcher;
}
