/** Asks a service until it answers, as long as somebody would wait. Every request is safe to repeat. */
import { setTimeout as sleep } from 'node:timers/promises';

export async function ask(url, body, attempts = 5, headers = {}) {
  const method = body === undefined ? 'GET' : 'POST';
  for (let attempt = 1; ; attempt += 1) {
    try {
      const answer = await fetch(url, {
        method,
        body: body && JSON.stringify(body),
        headers: { 'content-type': 'application/json', ...headers },
        signal: AbortSignal.timeout(5_000),
      });
      if (answer.ok) return await answer.json();
      throw new Error(`${answer.status} ${await answer.text()}`);
    } catch (error) {
      if (attempt === attempts) throw error;
      await sleep(Math.min(attempt * 200, 1_000));
    }
  }
}
