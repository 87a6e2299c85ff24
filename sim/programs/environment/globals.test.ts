import { test } from 'vitest';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

test('modules may redefine the names of globals', () =>
  expectSameAsNode({
    'program.mjs': `
      import process from 'node:process';
      import { Buffer } from 'node:buffer';
      import './commonjs.cjs';
      const fetch = () => 'my fetch';
      export const performance = 1;
      function setTimeout() { return 'mine'; }
      class Date {}
      let require = 2, module = 3, exports = 4;
      console.log(typeof process.exit, Buffer.from('a').length, fetch(), performance, setTimeout(), new Date(), require + module + exports);`,
    'commonjs.cjs': `
      const process = require('process'), { performance } = require('perf_hooks'), crypto = require('crypto');
      var global = 'mine';
      console.log(typeof process.nextTick, typeof performance.now, typeof crypto.createHash, global);`,
  }));

test('properties of the global object are variables', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      console.log(typeof config, 'config' in globalThis);
      global.config = { port: 80 };
      globalThis.WebSocket = class Mine {};
      console.log(config.port, 'config' in globalThis, Object.keys(globalThis).includes('config'));
      require('./other.cjs');
      console.log(config);
      delete global.config;
      console.log(typeof config, 'config' in globalThis);`,
      'other.cjs': `
      console.log(config.port, WebSocket.name);
      config = 'another';`,
    },
    'program.cjs',
  ));
