import type { Answers } from '../../../../index.ts';

export default { 'POST /send': () => ({ queued: true }) } satisfies Answers;
