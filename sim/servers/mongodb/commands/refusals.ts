/** What the real server can do, and this one refuses by name. */
import { simulator } from '../../simulator.ts';
import type { MongoError } from '../errors.ts';
import { Unsupported } from '../errors.ts';

const commands = `
  collMod collStats compact configureFailPoint convertToCapped createRole createSearchIndexes createUser
  currentOp dataSize dbHash dbStats dropUser explain fsync getLog grantRolesToUser hostInfo killOp mapReduce
  profile replSetGetConfig replSetGetStatus replSetReconfig replSetStepDown shutdown top updateUser usersInfo
  validate`;

export function isUnsupportedCommand(name: string): boolean {
  return commands.split(/\s+/).includes(name);
}

/** So that a violation which follows from it does not count against the client. */
export function noteIfUnsupported(error: MongoError): void {
  if (error instanceof Unsupported) simulator()?.noteRefusal(error.message, error.instead);
}
