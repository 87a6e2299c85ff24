/** This server refuses some commands of the real one by name. */
import { simulator } from '../../simulator.ts';
import { MongoError, Unsupported } from '../errors.ts';

const commands = `
  collMod collStats compact configureFailPoint convertToCapped createRole createSearchIndexes createUser
  currentOp dataSize dbHash dbStats dropUser explain fsync getLog grantRolesToUser hostInfo killOp mapReduce
  profile replSetGetConfig replSetGetStatus replSetReconfig replSetStepDown shutdown top updateUser usersInfo
  validate`;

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
