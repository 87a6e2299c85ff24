/** Mistakes in `onConnected`, `onDisconnected` and `onSessionLost`. */
import { Client } from '../../../core/client/client.ts';
import { ClientLinks } from '../../../core/host/client/client-links.ts';
import { madeUp, replaceGetter, replaceMethod, type ClientBug } from './client-bug.ts';

export const disconnectedByOneReplica: ClientBug = {
  id: 'disconnected-by-one-replica',
  mistake: 'onDisconnected is called when the connection to the first replica breaks, although others work.',
  source: madeUp,
  breaks: ['client-callbacks-true'],
  scenarios: ['public-client-failovers'],
  plant() {
    replaceGetter(ClientLinks, 'isAnyUp', (links) => links.get(0)?.isUp === true);
    replaceGetter(ClientLinks, 'haveAllFailed', (links) => (links.get(0)?.problem ?? null) !== null);
    replaceGetter(ClientLinks, 'problem', (links) => links.get(0)?.problem?.text ?? null);
  },
};

export const disconnectUntold: ClientBug = {
  id: 'disconnect-untold',
  mistake: 'onDisconnected is never called.',
  source: madeUp,
  breaks: ['client-callbacks-true'],
  scenarios: ['public-client'],
  plant() {
    replaceGetter(ClientLinks, 'haveAllFailed', () => false);
  },
};

export const connectUntold: ClientBug = {
  id: 'connect-untold',
  mistake: 'onConnected is never called.',
  source: madeUp,
  breaks: ['client-callbacks-true'],
  scenarios: ['public-client'],
  plant() {
    replaceGetter(ClientLinks, 'isAnyUp', () => false);
  },
};

export const sessionLossUntold: ClientBug = {
  id: 'session-loss-untold',
  mistake: 'A client opens a new session without calling onSessionLost.',
  source: madeUp,
  breaks: ['client-callbacks-true'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(Client, 'drain', (_, drain) => (outputs) => drain({ ...outputs, sessionLost: () => {} }));
  },
};

export const leaveToldAsLoss: ClientBug = {
  id: 'leave-told-as-loss',
  mistake: 'onSessionLost is called for the session that leave() has ended.',
  source: madeUp,
  breaks: ['client-callbacks-true'],
  scenarios: ['public-client'],
  plant() {
    const closes = new WeakMap<Client, number>();
    replaceMethod(Client, 'submit', (client, submit) => (nowUs, id, op, giveUpAtUs) => {
      if (op.f === 'close') closes.set(client, id);
      submit(nowUs, id, op, giveUpAtUs);
    });
    replaceMethod(
      Client,
      'drain',
      (client, drain) => (outputs) =>
        drain({
          ...outputs,
          done(id, ...ended) {
            if (id === closes.get(client)) outputs.sessionLost?.(0);
            outputs.done(id, ...ended);
          },
        }),
    );
  },
};
