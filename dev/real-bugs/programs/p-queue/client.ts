import assert from 'node:assert';
import { get } from '../common/get.ts';

export async function send(): Promise<void> {
  await get('http://gateway/send');
}

export async function messagesAreASecondApart(): Promise<void> {
  const starts: number[] = JSON.parse(await get('http://gateway/starts'));
  const gapMs = Math.min(...starts.slice(1).map((start, index) => start - starts[index]!));
  // Timers are not exact.
  assert(gapMs > 900, `two messages were sent ${gapMs} ms apart`);
}
