/** Tells which release has written a stored file. */

/** Whether a result or a repro comes from release 0.`minor`, or from an earlier one. */
export function isUpTo(minor: number, { version }: { readonly version?: unknown }): boolean {
  const own = typeof version === 'string' ? /^0\.(\d+)\./.exec(version)?.[1] : undefined;
  return own !== undefined && Number(own) <= minor;
}
