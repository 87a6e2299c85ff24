/** Mistakes of `watch` and `observe`. */
import { Observer } from '../../../core/client/election.ts';
import { Watch } from '../../../core/client/watch.ts';
import { Streams } from '../../../core/host/client/streams.ts';
import type { ChangeBatch } from '../../../core/machine/change.ts';
import { madeUp, replaceMethod, type ClientBug } from './client-bug.ts';

export const watchStartsNow: ClientBug = {
  id: 'watch-starts-now',
  mistake: 'watch() ignores its option after, and so misses the changes since the listing.',
  source: madeUp,
  breaks: ['client-watches-exact'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Streams,
      'watch',
      (_, watch) =>
        (subject, { after: _after, ...options }) =>
          watch(subject, options),
    );
  },
};

export const watchStopsInOutage: ClientBug = {
  id: 'watch-stops-in-outage',
  mistake: 'A watch asks for no more changes once one of its polls has failed.',
  source: madeUp,
  breaks: ['client-watches-exact', 'client-observers-exact'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(Watch, 'completed', (watch, completed) => (nowUs, id, outcome, ...rest) => {
      if (outcome !== 'ok') watch.pause();
      completed(nowUs, id, outcome, ...rest);
    });
  },
};

export const streamsOutliveClient: ClientBug = {
  id: 'streams-outlive-client',
  mistake: 'The end of a client does not end its watches and observers, so their readers wait for ever.',
  source: madeUp,
  breaks: ['client-watches-exact', 'client-observers-exact', 'client-ends-clean'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(Streams, 'close', () => () => {});
  },
};

export const observerMissesVacancy: ClientBug = {
  id: 'observer-misses-vacancy',
  mistake: 'An observer does not report that an election has no leader any more.',
  source: madeUp,
  breaks: ['client-observers-exact'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(Observer, 'completed', (_, completed) => (nowUs, id, outcome, value, place) => {
      const changes = (value as ChangeBatch | null)?.changes?.filter(({ type }) => type !== 'freed');
      completed(nowUs, id, outcome, changes === undefined ? value : { changes }, place);
    });
  },
};
