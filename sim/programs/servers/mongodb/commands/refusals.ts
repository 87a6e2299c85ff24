/** This server refuses some commands of the real one by name. */
import { simulator } from '../../simulator.ts';
import { MongoError, Unsupported } from '../errors.ts';

/** From `listCommands` of a real server, without those that only other servers send. */
const commands = `
  analyzeShardKey appendOplogNote applyOps authenticate autoCompact checkShardingIndex cleanupOrphaned
  cleanupStructuredEncryptionData cloneCollectionAsCapped collStats collstats compact
  compactStructuredEncryptionData configureFailPoint configureQueryAnalyzer connPoolStats convertToCapped
  createRole createSearchIndexes createUser currentOp dataSize dbCheck dbHash deleteIndexes
  dropAllRolesFromDatabase dropAllUsersFromDatabase dropConnections dropRole dropSearchIndex dropUser explain
  features filemd5 flushRouterConfig fsync fsyncUnlock getClusterParameter getDefaultRWConcern
  getDiagnosticData getLog grantPrivilegesToRole grantRolesToRole grantRolesToUser hostInfo
  invalidateUserCache killAllSessionsByPattern killOp killSessions listCommands listSearchIndexes lockInfo
  logRotate logout mapReduce mapreduce planCacheClear planCacheClearFilters planCacheListFilters
  planCacheSetFilter profile reIndex refreshSessions removeQuerySettings replSetFreeze replSetGetConfig
  replSetGetStatus replSetMaintenance replSetReconfig replSetResizeOplog replSetStepDown replSetStepUp
  replSetSyncFrom revokePrivilegesFromRole revokeRolesFromRole revokeRolesFromUser rolesInfo
  rotateCertificates setClusterParameter setDefaultRWConcern setFeatureCompatibilityVersion
  setIndexCommitQuorum setQuerySettings setUserWriteBlockMode shardingState shutdown splitVector startSession
  top updateRole updateSearchIndex updateUser usersInfo validate validateDBMetadata whatsmyuri`;

export function isUnsupportedCommand(name: string): boolean {
  return commands.trim().split(/\s+/).includes(name);
}

/** A mistake of ours fails only its command, and counts as a refusal. */
export function asReply(thrown: unknown, command: string): MongoError {
  if (thrown instanceof MongoError) return thrown;
  return new Unsupported(`this ${command} (${String(thrown)})`, 'Please report this as a bug of Stormglass.');
}

/** So that a violation which follows from it does not count against the client. */
export function noteIfUnsupported(error: MongoError): void {
  if (error instanceof Unsupported) simulator()?.noteRefusal(error.message, error.instead);
}
