import type { Answers } from '../../../../scenarios/index.ts';

export default { 'POST /send': () => ({ queued: true }) } satisfies Answers;
