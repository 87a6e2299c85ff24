import { getBuiltinModule } from 'node:process';

/**
 * A module of the real Node, such as `node:zlib`. `require` would call the resolve hooks of a test runner.
 * Those may make promises or send messages in the middle of a program's event.
 */
export function realModule(id: string): object {
  return getBuiltinModule(id)!;
}
