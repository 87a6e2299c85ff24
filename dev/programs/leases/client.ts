/** Takes a lease for half a second, and renews it by requesting it again. */
import { hostname } from 'node:os';

export async function acquire(): Promise<boolean> {
  const body = JSON.stringify({ name: 'printer', lease: { owner: hostname(), ms: 500 } });
  const answer = await fetch('http://keeper-1:7000/take', { method: 'POST', body });
  return (await answer.json()) as boolean;
}
