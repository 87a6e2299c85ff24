/** Stubs of commands other than `node`, as a scenario writes them. */
import type { Buffer } from 'node:buffer';

/** How a program has started a command. */
export interface CommandCall {
  /** The words after the name of the command. */
  readonly args: readonly string[];
  /** The command's environment. */
  readonly env: { readonly [name: string]: string };
  /** The command's working directory. */
  readonly cwd: string;
  /** The command's standard input. A stub that reads it waits until the program has ended that input. */
  readonly input: Buffer;
}

/** The response says what a command prints, and how it ends. */
export interface CommandAnswer {
  /** Default: nothing. */
  readonly stdout?: string | Uint8Array;
  /** Default: nothing. */
  readonly stderr?: string | Uint8Array;
  /** The exit code, from 0 to 255 (default 0). */
  readonly code?: number;
  /** How long the command takes, in virtual milliseconds. Default: the seed draws 1 to 20. */
  readonly takesMs?: number;
}

/**
 * Answers a command. A string is its standard output. It must keep no state, and use no clock or random
 * numbers.
 */
export type CommandStub = (call: CommandCall) => string | CommandAnswer;
