/** Finds errors in a parsed response of GraphQL, whose status is 200 even then. */

type Fields = { readonly [name: string]: unknown };

/** The first message in `errors`; undefined: there is none. */
export function listedError(body: unknown): string | undefined {
  const { errors } = (body ?? {}) as Fields;
  return Array.isArray(errors) && errors.length > 0 ? messageOf(errors[0]) : undefined;
}

/** Many schemas return a refusal as data: a member of a union, or a list `userErrors`. */
export function errorResult(body: unknown): string | undefined {
  const { data } = (body ?? {}) as Fields;
  const refusal: unknown = Object.values(data ?? {}).find((result) => {
    const { __typename, errorCode, userErrors } = (result ?? {}) as Fields;
    return (
      /Error(Result)?$/.test(String(__typename)) ||
      (typeof errorCode === 'string' && errorCode !== '') ||
      (Array.isArray(userErrors) && userErrors.length > 0)
    );
  });
  return refusal === undefined ? undefined : messageOf(refusal);
}

function messageOf(error: unknown): string {
  const { message } = (error ?? {}) as Fields;
  return typeof message === 'string' ? message : JSON.stringify(error);
}
