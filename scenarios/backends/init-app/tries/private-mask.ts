/** Masks private env values in the output of `init app`, as a program may get them elsewhere and log them. */
import { SecretFinder } from '../../../engine/secrets/finder.ts';
import { formsIn } from '../../../engine/secrets/forms.ts';
import { maskOf, withMasks } from '../../../engine/secrets/mask.ts';
import type { TryResult } from '../../../programs/try-start/contract.ts';
import { local, urlParts } from '../environment/addresses.ts';
import { parsed } from '../../../programs/project/env-files.ts';
import type { Project } from '../../../programs/project/project.ts';
import { privateFiles } from '../environment/env-choice.ts';

export function maskFor(project: Project): (text: string) => string {
  const files = privateFiles(project).map((file) => [file, project.read(file)] as const);
  const finder = new SecretFinder(files.flatMap((file) => formsIn(...file)));
  // Short values, plain words and local addresses stand in many texts by chance.
  const others = files
    .flatMap((file) => [...parsed(...file)])
    .filter(([, value]) => value.length >= 8 && !/^[a-z]+$/.test(value) && !local.test(urlParts(value).host));
  return (text) =>
    others
      .reduce(
        (rest, [name, value]) => rest.replaceAll(value, maskOf({ name })),
        withMasks(text, finder.findIn(text)),
      )
      .replaceAll(`${project.root}/`, '');
}

export function maskedResult(
  { programs, failure, responses, login, ...schema }: TryResult,
  mask: (text: string) => string,
): TryResult {
  return {
    programs: programs.map((seen) => ({
      ...seen,
      printed: seen.printed.map(mask),
      unreachable: seen.unreachable.map(mask),
    })),
    failure: failure && { ...failure, lines: failure.lines.map(mask) },
    responses: responses.map((response) => ({ ...response, text: mask(response.text) })),
    ...(login && { login: { ...login, errors: login.errors.map(mask) } }),
    ...schema,
  };
}
