import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('no debugger listens to a program', () =>
  expectSameAsNode(`
    import inspector from 'node:inspector';
    import { url } from 'node:inspector/promises';
    console.log(inspector.url(), url(), inspector.close());`));

test('a session stops code that runs for too long', () =>
  expectSameAsNode(`
    import { Session } from 'node:inspector';
    const session = new Session();
    session.connect();
    globalThis.work = () => { console.log('began'); for (;;); };
    session.post('Runtime.evaluate', { expression: 'globalThis.work()', timeout: 1_000 });
    console.log('went on');`));
