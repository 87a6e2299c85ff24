/**
 * A power cut has changed a file or a folder. `restored`: it had been removed or renamed. `replaced`:
 * its name leads to an earlier file. `reverted`: it has earlier bytes.
 */
export type FileLoss =
  | { path: string; how: 'removed' | 'restored' | 'replaced' | 'reverted' }
  /** `isTorn`: a part of its unsynced data has stayed. `isEarlier`: it was also restored or replaced. */
  | { path: string; how: 'shortened'; bytes: number; isTorn?: boolean; isEarlier?: boolean };
