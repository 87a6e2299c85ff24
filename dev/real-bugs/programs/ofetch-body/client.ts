import { ofetch } from 'ofetch';

export function list({ id }: { id: string }): Promise<number[]> {
  return ofetch(`http://catalogue/lists/${id}`, { timeout: 2_000, retry: 0 });
}
