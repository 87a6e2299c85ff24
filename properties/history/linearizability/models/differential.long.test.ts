/** Compares the models with brute force on ten times as many histories as `npm test` does. */
import { vi } from 'vitest';

vi.stubEnv('STORMGLASS_DIFFERENTIAL', process.env['STORMGLASS_DIFFERENTIAL'] ?? '2200');
await import('./cas-register-search.test.ts');
await import('./counter-search.test.ts');
await import('./kv-search.test.ts');
await import('./leased-lock-search.test.ts');
await import('./mutexes-search.test.ts');
await import('./queue-search.test.ts');
await import('./set-search.test.ts');
await import('./stack-search.test.ts');
await import('./transactions-search.test.ts');
await import('./unordered-queue-search.test.ts');
await import('./versioned-register-search.test.ts');
await import('../decide.test.ts');
await import('../nondeterministic-search.test.ts');
