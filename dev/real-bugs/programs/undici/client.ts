import assert from 'node:assert';
import { Agent, RetryAgent, request } from 'undici';

const dispatcher = new RetryAgent(new Agent());

/** A download may fail. One that succeeds must be right. */
export async function download(): Promise<void> {
  const { body } = await request('http://exports/', { dispatcher });
  const rows: string = await body.text();
  assert(rows === '1;2;3;4;5;6;7;8;9;10;', `a download succeeded with the rows ${rows}`);
}
