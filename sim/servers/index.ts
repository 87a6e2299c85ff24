/** The entry point of this folder. Code outside imports nothing else from it. */
export { attachServer, serverProgram } from './attach.ts';
export type { BalancerSettings } from './balancer/settings.ts';
export { prepare } from './postgres/package.ts';
export { withDatabases } from './run-scope.ts';
export { inTrial } from './trial.ts';
export type { Trial } from './trial.ts';
export { Settings } from './redis/settings.ts';
export type { Mail } from './smtp/mail.ts';
export type { Answers, StubAnswer, StubRequest } from './stub/routes.ts';
