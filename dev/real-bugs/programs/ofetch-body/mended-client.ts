import { ofetch } from 'ofetch';

/** A signal also limits the wait for the body. */
export function list({ id }: { id: string }): Promise<number[]> {
  return ofetch(`http://catalogue/lists/${id}`, { signal: AbortSignal.timeout(2_000), retry: 0 });
}
