/** Compares the models with brute force on three times as many histories as `npm test` does. */
import { vi } from 'vitest';

vi.stubEnv('STORMGLASS_DIFFERENTIAL', process.env['STORMGLASS_DIFFERENTIAL'] ?? '660');
await import('./cas-register-search.test.ts');
await import('./counter-search.test.ts');
await import('./kv-search.test.ts');
await import('./locks/leased-lock-search.test.ts');
await import('./locks/mutexes-search.test.ts');
await import('./collections/queue-search.test.ts');
await import('./collections/set-search.test.ts');
await import('./collections/stack-search.test.ts');
await import('./transactions-search.test.ts');
await import('./collections/unordered-queue-search.test.ts');
await import('./versioned-register-search.test.ts');
await import('../search/decide.test.ts');
await import('../search/nondeterministic-search.test.ts');
