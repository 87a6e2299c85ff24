import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

async function ask(method: string, path: string) {
  const answer = await fetch(`http://tasks${path}`, { method, signal: AbortSignal.timeout(1_000) });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

/** The service may need a moment after the last fault. */
async function read(path: string) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await ask('GET', path);
    } catch (error) {
      if (attempt === 10) throw error;
      await sleep(500);
    }
  }
}

export function tick({ list, number }: { list: string; number: number }) {
  return ask('PUT', `/${list}/${number}`);
}

export async function onlyTickedTasksAreDone() {
  for (const { list, number, logged } of await read('/done')) {
    assert(logged, `task ${number} of list ${list} is done, but nobody ticked it off`);
  }
}
