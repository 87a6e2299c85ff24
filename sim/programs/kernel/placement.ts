/** Places a program in its project. */
import { isBuiltInProgram } from '../checkout/own-code.ts';
import type { Project } from '../checkout/project.ts';
import type { Program } from '../program/program.ts';

/** The file that decides the project of a service. For a stub, that is the module with its answers. */
export function mainOf({ entry, env }: Program): string {
  return (isBuiltInProgram(entry) ? env['STUB_ANSWERS'] : undefined) ?? entry;
}

/** The program, with the paths that it sees in place of real ones in its environment and arguments. */
export function inProject(program: Program, { shownIn }: Project): Program {
  const shown = (text: string): string => (typeof text === 'string' ? shownIn(text) : text);
  const env = Object.fromEntries(Object.entries(program.env).map(([name, text]) => [name, shown(text)]));
  return { ...program, env, argv: program.argv.map(shown) };
}
