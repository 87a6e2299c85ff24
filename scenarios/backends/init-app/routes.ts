/** Finds the port of an application, and the path of its health check. */
import type { CommandLine } from '../../programs/project/compose.ts';
import type { Variables } from '../../programs/project/env-files.ts';
import type { Programs } from './programs.ts';
import { optionIn } from '../../programs/project/shell.ts';

/** The port until a try has seen it. @param variables with the defaults of the code */
export function likelyPort({ main, image }: Programs, variables: Variables): string {
  const named = optionIn(main.step.args, /^(-p|--port)$/);
  const all = [named, variables.get('PORT'), main.container?.ports[0]?.target, image.port];
  return all.find((port) => Number(port) > 0) ?? '3000';
}

/** The path that a container's health check asks for. */
export function checkedPath(healthcheck: CommandLine | undefined): string | undefined {
  return /(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::[\w${}:-]*)?(\/[\w./-]+)/.exec(
    [healthcheck].flat().join(' '),
  )?.[1];
}
