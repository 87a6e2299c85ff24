import { SharedMap } from './shared-map.ts';

/** The entries of `cache.ts` that threads of this command have made, by their files. */
export const sharedEntries = new SharedMap<Uint8Array>('cache entries');
