/** Finds programs that outlast their grace time after SIGTERM. */
import type { ObservationOf } from '../../../core/observe.ts';
import { evidence, side, type Evidence } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import { entryOf } from '../../process-alive.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { exceptedBy, healthCheck, howToAllow, serviceOf, wholeSeconds, type Exceptions } from './check.ts';
import { closesEarly } from './closes-early.ts';
import { FaultExcuses } from './fault-excuses.ts';

/** Exceptions are services. */
export function stopsInTime(options: Exceptions): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id: 'stops-in-time',
    sentence: 'After SIGTERM, every program exits within its grace period.',
    settleMs: 0,
    watch(context) {
      const checked = checkedCount(context, 'signals to stop');
      const excuses = FaultExcuses.of(context);
      /** The SIGTERM that each host got. */
      const sigterms = new Map<number, Evidence>();
      const signals = new Map<number, ObservationOf<'sigterm'>>();
      let alive: ObservationOf<'keptAlive'> | undefined;
      return {
        on: {
          keptAlive: (o) => (alive = o),
          ...closesEarly(context, sigterms, isExcepted),
          sigterm(o, e) {
            checked.count += 1;
            signals.set(e.node, o);
            sigterms.set(e.node, evidence(o, e, `got ${o.signal ?? 'SIGTERM'}`));
          },
          graceOutlasted(o, e) {
            const sigterm = sigterms.get(e.node);
            const service = serviceOf(context, e.node);
            if (sigterm === undefined || isExcepted(service)) return;
            if (excuses.hasHeldUp(sigterm.at, e.node, o.peers)) return context.count('excused', service);
            const grace = wholeSeconds(o.graceUs);
            const { signal = 'SIGTERM', isIgnored = false } = signals.get(e.node)!;
            const holders = whatKeepsAlive(o, alive, context);
            const why =
              holders.length === 0 || isIgnored ? '' : ` It was kept alive by ${holders.join(', and by ')}.`;
            const place = alive?.timers.find((timer) => timer.place !== '')?.place;
            context.fail({
              rule: 'outlasts-grace',
              topic: service,
              ...(place === undefined ? entryOf(context, e.node) : { place }),
              message: `${hostNamer(context)(e.node)} still ran ${grace} after ${signal}, and was killed.${why}`,
              expected: side(`it ends within ${grace}`, 'No other fault held it up.'),
              observed: side('it went on', whatIsOpen(o, context)),
              evidence: [sigterm, evidence(o, e, `still ran after ${grace}, and was killed`)],
              details: [
                isIgnored
                  ? `try: listen for ${signal}, because process 1 ignores it otherwise; or run an init process`
                  : 'try: close idle connections, clear intervals, and exit after a timeout',
                ...howToAllow('shutdown', service),
              ],
            });
          },
        },
      };
    },
  };
}

function whatIsOpen({ listening, peers }: ObservationOf<'graceOutlasted'>, context: WatchContext): string {
  const open = [
    ...(listening.length > 0 ? [`listened on port ${listening.join(', ')}`] : []),
    ...(peers.length > 0
      ? [`had connections with ${[...new Set(peers)].map(hostNamer(context)).join(', ')}`]
      : []),
  ];
  return open.length === 0 ? 'It had no port or connection open.' : `It still ${open.join(', and ')}.`;
}

const TIMERS_MAX = 2;
/** By the names that Node gives them. */
const otherResources = new Map([
  ['ProcessWrap', 'a child process'],
  ['Worker', 'a worker thread'],
  ['MessagePort', 'a message port'],
  ['FSEventWrap', 'a file watcher'],
  ['StatWatcher', 'a file watcher'],
  ['UDPWrap', 'a UDP socket'],
]);

/** A port or a connection counts only if the program has not called `unref()` for all of them. */
function whatKeepsAlive(
  { listening, peers }: ObservationOf<'graceOutlasted'>,
  { timers, resources }: Pick<ObservationOf<'keptAlive'>, 'timers' | 'resources'> = {
    timers: [],
    resources: [],
  },
  context: WatchContext,
): readonly string[] {
  const set = timers.map(({ repeats, place, within }) => {
    const lines = [place, within].filter((line) => line !== '');
    return `${repeats ? 'an interval' : 'a timer'} set at ${lines.join(', through ')}`;
  });
  const hosts = [...new Set(peers)].map(hostNamer(context));
  return [
    ...(resources.includes('TCPServerWrap') && listening.length > 0
      ? [`its server on port ${listening.join(', ')}`]
      : []),
    ...(resources.includes('TCPSocketWrap') && hosts.length > 0
      ? [`its connections with ${hosts.join(', ')}`]
      : []),
    ...[...new Set(set)].slice(0, TIMERS_MAX),
    ...new Set(resources.flatMap((name) => otherResources.get(name) ?? [])),
  ];
}
