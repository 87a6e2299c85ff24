import type { Answers } from '../../../../scenarios/backends/index.ts';

export default { 'POST /send': () => ({ queued: true }) } satisfies Answers;
