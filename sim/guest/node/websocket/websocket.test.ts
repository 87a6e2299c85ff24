/** A world has these only from Node 22 on. So here the simulator's code runs on the real `http` and `fs`, with the program that `packages/` runs in a world. */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeGlobs } from '../fs/glob.ts';
import { CloseEvent, ErrorEvent } from './events.ts';
import { makeWebSocket } from './websocket.ts';

test('WebSocket and glob print what those of Node 26 print', async () => {
  const around = { module: () => http, randomBytes, CloseEvent, ErrorEvent, failsAsNode22: false };
  vi.stubGlobal('WebSocket', makeWebSocket({ ...around, sends: (work) => work() }));
  const { glob, globSync, promised } = makeGlobs({ fs: () => fs, cwd: () => '/' });
  const nodes = createRequire(import.meta.url)('node:fs') as typeof fs;
  Object.assign(nodes, { glob, globSync });
  Object.assign(nodes.promises, { glob: promised });
  const lines: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((...words) => void lines.push(words.join(' ')));
  onTestFinished(() => log.mockRestore());
  await import(new URL('packages/newer/websocket-and-glob.mjs', import.meta.url).href);
  expect(lines).toEqual([
    'secret pong chat permessage-deflate 1',
    '101 1.js,c/4.js,a/2.js,a/b/3.ts | .,1.js,c,c/4.js | 2.js true,b false | c,a | a | a/2.js | a/b | a/b/3.ts',
    'true 0',
    'true 0',
    'blob',
    '1,2,3',
    '4000 enough true 3',
    'error',
    '1006',
    'error',
  ]);
});
