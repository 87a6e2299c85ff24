/**
 * The type of `protocol` in the note `requestTaken`, as release 0.4.0 exported it. Users may list its members
 * exhaustively, so it cannot grow. A later server has its own name there all the same.
 */
export type ReleasedProtocol = 'http' | 'redis' | 'postgres' | 'mongodb';
