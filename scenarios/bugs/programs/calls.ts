/** Mistakes in the results of calls, and in the time that calls take. */
import { Client } from '../../../core/client/client.ts';
import { ClientDriver } from '../../../core/host/client/client-driver.ts';
import { GroupClient } from '../../../core/host/client/client-promise.ts';
import { never } from '../../../core/never.ts';
import { madeUp, replaceMethod, type ClientBug } from './client-bug.ts';

export const unknownToldAsFailed: ClientBug = {
  id: 'unknown-told-as-failed',
  mistake: 'A call that the client gives up throws FAILED, also if its request has reached the group.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(ClientDriver, 'execute', (_, execute) => async (operation) => {
      const ended = await execute(operation);
      return ended.outcome === 'info' ? { ...ended, outcome: 'fail' } : ended;
    });
  },
};

export const guardNotSent: ClientBug = {
  id: 'guard-not-sent',
  mistake: 'put() leaves its guard out of the request.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      GroupClient,
      'put',
      (_, put) => (key, value, options) => put(key, value, { ...options, guard: undefined }),
    );
  },
};

export const casNeverEphemeral: ClientBug = {
  id: 'cas-never-ephemeral',
  mistake: 'cas() ignores its option ephemeral, so the key outlives the session.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      GroupClient,
      'cas',
      (_, cas) => (key, version, value, options) =>
        cas(key, version, value, { ...options, ephemeral: false }),
    );
  },
};

export const readsFromCache: ClientBug = {
  id: 'reads-from-cache',
  mistake: 'get() returns what the last get() of that key has returned.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    const cache = new Map<string, Awaited<ReturnType<GroupClient['get']>>>();
    replaceMethod(GroupClient, 'get', (_, get) => async (key) => {
      const fresh = await get(key);
      const last = cache.get(key);
      cache.set(key, fresh);
      return last ?? fresh;
    });
  },
};

export const putNeverGivesUp: ClientBug = {
  id: 'put-never-gives-up',
  mistake: 'A put() is repeated until the group answers, however long that takes.',
  source: madeUp,
  breaks: ['client-calls-end'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Client,
      'submit',
      (_, submit) => (nowUs, id, op, giveUpAtUs) =>
        submit(nowUs, id, op, op.f === 'put' || op.f === 'putEphemeral' ? never : giveUpAtUs),
    );
  },
};

export const getGivesUpEarly: ClientBug = {
  id: 'get-gives-up-early',
  mistake: 'A get() fails after its first attempt.',
  source: madeUp,
  breaks: ['client-calls-end'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Client,
      'submit',
      (_, submit) => (nowUs, id, op, giveUpAtUs) =>
        submit(nowUs, id, op, op.f === 'get' ? nowUs + 300_000 : giveUpAtUs),
    );
  },
};

export const listingEndsEarly: ClientBug = {
  id: 'listing-ends-early',
  mistake: 'list() returns only the first page of a long listing.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(ClientDriver, 'execute', (_, execute) => async (operation) => {
      const ended = await execute(operation);
      return operation.f === 'list'
        ? { ...ended, value: { ...(ended.value as object), more: false } }
        : ended;
    });
  },
};

export const updateNeverRepeats: ClientBug = {
  id: 'update-never-repeats',
  mistake:
    'update() returns its value, although another client has written first, and its own write was refused.',
  source: madeUp,
  breaks: ['client-results-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(ClientDriver, 'execute', (_, execute) => async (operation) => {
      const ended = await execute(operation);
      return operation.f === 'casSiblings'
        ? { ...ended, value: { ...(ended.value as object), done: true } }
        : ended;
    });
  },
};
