// Hands each payout to a child process, and replaces a child that has died.
import { fork } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const open = new Map<string, () => void>();
let child = start();

function start() {
  const next = fork(new URL('./payout-job.ts', import.meta.url));
  next.on('message', (id: string) => {
    open.get(id)?.();
    open.delete(id);
  });
  next.on('error', () => {}); // A job was sent to a child that had just died.
  next.on('exit', () => (child = start()));
  for (const id of open.keys()) next.send(id);
  return next;
}

createServer((request, response) => {
  const id = request.url!.slice(1);
  if (id === 'paid') return response.end(existsSync('/data/paid') ? readFileSync('/data/paid') : '');
  open.set(id, () => response.end('paid'));
  child.send(id);
}).listen(8080);
