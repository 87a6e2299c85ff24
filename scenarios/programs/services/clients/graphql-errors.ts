/** Finds errors in a parsed response whose status is 200 even then, as that of GraphQL is. */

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

/** Some APIs refuse with a field such as `success: false` or `errno: 1000`. */
export function saysNo(body: unknown): boolean {
  const { ok, success, error, errno, errcode } = (body ?? {}) as Fields;
  const hasCode = [errno, errcode].some((code) => typeof code === 'number' && code !== 0);
  return body === false || ok === false || success === false || Boolean(error) || hasCode;
}

function messageOf(error: unknown): string {
  const { message } = (error ?? {}) as Fields;
  return typeof message === 'string' ? message : JSON.stringify(error);
}
