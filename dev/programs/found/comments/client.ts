import assert from 'node:assert/strict';

async function ask(method: string, path: string) {
  const answer = await fetch(`http://comments${path}`, { method, signal: AbortSignal.timeout(1_000) });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export function post({ thread, id }: { thread: string; id: string }) {
  return ask('PUT', `/${thread}/${id}`);
}

export async function readThread({ thread }: { thread: string }) {
  const seen: string[] = [];
  for (let from: number | null = 0; from !== null;) {
    const { ids, next } = await ask('GET', `/${thread}/${from}`);
    for (const id of ids) {
      assert(!seen.includes(id), `comment ${id} is shown twice in thread ${thread}`);
      seen.push(id);
    }
    from = next;
  }
  return seen.length;
}
