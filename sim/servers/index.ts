/** The entry point of this folder. Code outside imports nothing else from it. */
export { attachServer, serverProgram } from './attach.ts';
export { prepare } from './postgres/package.ts';
export { inTrial } from './postgres/trial.ts';
export type { Trial } from './postgres/trial.ts';
export { Settings } from './redis/settings.ts';
export type { Answers, StubAnswer, StubRequest } from './stub/routes.ts';
