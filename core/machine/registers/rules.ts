/** The decisions about registers, one function each. The machine calls the rules that it was created with. */
import { limits } from '../../errors.ts';

/** The correct decisions. */
export const registerRules = {
  /**
   * The version after a write: the log index of its entry. No version comes back, not even after a delete.
   */
  versionOfWrite(index: number): number {
    return index;
  },

  /**
   * Whether a compare-and-set takes effect: only if the key's version is the expected one. 0: the key is
   * absent.
   */
  casHolds(current: number, expected: number): boolean {
    return current === expected;
  },

  /** @param bytes length in UTF-8 */
  keyFits(bytes: number): boolean {
    return bytes <= limits.keyBytes;
  },

  /** @param bytes length in UTF-8 */
  valueFits(bytes: number): boolean {
    return bytes <= limits.valueBytes;
  },

  mayAddKey(keys: number): boolean {
    return keys < limits.keys;
  },
};

/** Replace one to plant a mistake. */
export type RegisterRules = typeof registerRules;
