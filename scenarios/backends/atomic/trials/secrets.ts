/** Finds the credentials in a race's requests. Reports mask them, but a generated test has to keep them. */
import { masked } from '../../../engine/secrets/mask.ts';
import { isPlainWords } from '../../../engine/secrets/parts.ts';
import { variableName } from '../../../engine/secrets/signs.ts';
import { credentialsIn } from '../../recorded/credentials.ts';
import { loginsIn } from '../../recorded/logins.ts';
import { DISTINCT_LENGTH } from '../../recorded/secrets.ts';
import type { Field } from '../../../programs/services/journeys/fields.ts';
import type { Request } from '../plan/trial.ts';

/** A known secret gets the name of its variable later. */
function secretsOf({ http }: Request): readonly Field[] {
  if (http === undefined) return [];
  const response = { target: '', headers: [], body: '' };
  const { passwordNames, unsure } = loginsIn([{ method: http.method, request: http, status: 200, response }]);
  const all = credentialsIn(http, [...passwordNames, ...unsure.map(({ name }) => name)]);
  return all.filter(({ value }) => value.length >= DISTINCT_LENGTH && masked(value) === value);
}

/** A copy of plain data, with `${NAME}` in place of each secret. */
export function withoutSecrets<T>(data: T, requests: readonly Request[]): T {
  // The password `password` is also the name of a column and of a route.
  const secrets = requests.flatMap(secretsOf).filter(({ value }) => !isPlainWords(value));
  if (secrets.length === 0) return data;
  const mask = (text: string, { names, value }: Field): string =>
    [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value)].reduce(
      (rest, form) => rest.replaceAll(form, () => `\${${variableName(names.at(-1) ?? '')}}`),
      text,
    );
  const text = JSON.stringify(data, (_, value: unknown) =>
    typeof value === 'string' ? secrets.reduce(mask, value) : value,
  );
  return JSON.parse(text) as T;
}

/** `clientSecret in POST /partners` */
export function placesOfSecrets(requests: readonly Request[]): readonly string[] {
  const places = requests.flatMap((request) =>
    secretsOf(request).map(({ names }) => `${names.at(-1)} in ${request.route}`),
  );
  return [...new Set(places)];
}
