import { record } from 'stormglass/notes';

export async function start({ job }: { job: string }): Promise<void> {
  const answer = await fetch(`http://app/${job}`, { method: 'POST', signal: AbortSignal.timeout(10_000) });
  const text = await answer.text();
  if (!answer.ok) throw new Error(text);
  record('accepted', { job });
}
