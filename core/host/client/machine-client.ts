/** Turns the functions of a user's machine into methods that call the group. */
import type { ClientOperation } from '../../client/client.ts';
import type { Guard } from '../../machine/locks/operations.ts';
import type { Commands, Queries, StateMachine } from '../../machine/user/definition.ts';
import { fromOptionalJson, toOptionalJson } from '../../machine/user/json.ts';
import { requireOptions } from './call-options.ts';
import { badArgument } from './operation-error.ts';

/** The conditions of a command. */
export interface CommandOptions {
  /** The command runs only while this holding of a lock, or this leadership, lasts. */
  readonly guard?: Guard | undefined;
}

/** The argument of a function of a machine, as a list. It is optional if the function does not need it. */
export type ArgumentOf<F> = F extends (store: never, ...rest: infer Rest) => unknown
  ? Rest extends [infer Args, ...unknown[]]
    ? [args: Args]
    : [args?: Rest[0]]
  : never;

/** Has a method for each command and each query of a machine. */
export type MachineClient<C extends Commands, Q extends Queries> = {
  readonly [Name in keyof C]: (
    ...args: [...ArgumentOf<C[Name]>, options?: CommandOptions]
  ) => Promise<ReturnType<C[Name]>>;
} & { readonly [Name in keyof Q]: (...args: ArgumentOf<Q[Name]>) => Promise<ReturnType<Q[Name]>> };

/** @param answer carries out an operation, and throws unless it has happened */
export function machineClient<C extends Commands, Q extends Queries>(
  { name: machine, commands, queries }: StateMachine<C, Q>,
  answer: (operation: ClientOperation, name: string) => Promise<unknown>,
): MachineClient<C, Q> {
  const method =
    (f: 'command' | 'query', name: string) =>
    async (given: unknown, options: CommandOptions = {}): Promise<unknown> => {
      const args = asArgument(() => toOptionalJson(given, () => `The argument of ${name}`));
      const operation =
        f === 'query'
          ? { f, machine, name, args }
          : { f, machine, name, args, guard: guardIn(options, name) };
      const { value } = (await answer(operation, name)) as { readonly value?: string };
      return fromOptionalJson(value);
    };
  return Object.fromEntries([
    ...Object.keys(commands).map((name) => [name, method('command', name)]),
    ...Object.keys(queries).map((name) => [name, method('query', name)]),
  ]) as MachineClient<C, Q>;
}

/** @throws TypeError `BAD_ARGUMENT` if the value cannot be written as JSON */
export function asArgument<T>(toJson: () => T): T {
  try {
    return toJson();
  } catch (error) {
    throw badArgument((error as Error).message);
  }
}

/** A second argument that is ignored would be lost data, or a command without its fence. */
function guardIn(options: CommandOptions, name: string): Guard | undefined {
  requireOptions(name, options);
  if (typeof options === 'object' && Object.keys(options).every((option) => option === 'guard'))
    return options.guard;
  throw badArgument(`${name} takes one argument, and then { guard }. Put all its data into one object.`);
}
