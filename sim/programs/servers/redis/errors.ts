/** An error answer of a command. It has no stack, which would take longer than the command. */
export class RedisError {
  readonly message: string;
  constructor(message: string) {
    this.message = message;
  }
}

export const errors = {
  syntax: new RedisError('ERR syntax error'),
  wrongType: new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value'),
  notInteger: new RedisError('ERR value is not an integer or out of range'),
  notFloat: new RedisError('ERR value is not a valid float'),
  notPositive: new RedisError('ERR value is out of range, must be positive'),
  overflow: new RedisError('ERR increment or decrement would overflow'),
  noSuchKey: new RedisError('ERR no such key'),
  indexOutOfRange: new RedisError('ERR index out of range'),
  notANumber: new RedisError('ERR resulting score is not a number (NaN)'),
  infinite: new RedisError('ERR increment would produce NaN or Infinity'),
  badStreamId: new RedisError('ERR Invalid stream ID specified as stream command argument'),
};

export function wrongArguments(command: string): RedisError {
  return new RedisError(`ERR wrong number of arguments for '${command}' command`);
}
