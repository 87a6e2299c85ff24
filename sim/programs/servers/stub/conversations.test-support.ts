import { join } from 'node:path';
import { folderWith } from '../../harness.test-support.ts';
import { httpConversations } from '../http-conversations.test-support.ts';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';

const ANSWERS =
  "export default { 'GET /rates/:name': () => 1, 'GET /rates/:name/:day': () => 2, '*': () => 3 };";

export function subject(): Subject {
  const settings = { latencyMs: [5, 100], lateMs: [0, 0], errors: 0, lostAnswers: 0, lateAnswers: 0 };
  const file = join(folderWith({ 'answers.mjs': ANSWERS }), 'answers.mjs');
  const server = builtIn('stub', { env: { STUB: JSON.stringify(settings), STUB_ANSWERS: file } });
  return { hosts: { server }, conversations: httpConversations('/rates/%E2%82%AC') };
}
