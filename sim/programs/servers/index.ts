/** The entry point of this folder. Only a server's file of options also imports from that server's folder. */
export { attachServer } from './attach.ts';
export { definitionOf, definitions, hasFixedAddress, protocols } from './definitions.ts';
export type { ScriptFacts } from './definition.ts';
export type { Argument, Detection, ServerOptions, Signs } from './detection.ts';
export type { IsConstant, RowLock, ServerFixes } from './fixes.ts';
export { kindOf, serverProgram } from './programs.ts';
export { withServers } from './run-scope.ts';
export { withOverrides } from './overrides.ts';
export type { ServerOverrides } from './overrides.ts';
export type { LockFacts } from './definition.ts';
