/**
 * The words with which a report card explains a *limit*: a failure that no lock of the stated kind could
 * prevent, such as two holders after a long pause. They say when it happens, and what protects against it.
 */
import {
  limitWords,
  type CardColumn,
  type CardLayout,
  type LimitCause,
} from '../../../properties/programs/data/card.ts';
import { tooMany } from './failures.ts';

/** The words for a limit depend on these facts about the library. */
export interface Library extends Pick<CardLayout, 'kind' | 'permits'> {
  /** `unchecked`: the tokens of such a lock have no single order. */
  readonly tokens: 'passed' | 'absent' | 'unchecked';
}

/** Each completes a sentence such as "There can be two holders at once when …". */
export const conditions: { readonly [Cause in LimitCause]: string } = {
  'long-work': 'the work outlasts the lease',
  'late-start': 'the work outlasts the lease',
  'server-forgot': 'a server loses its data',
  'connection-lock': 'a server restarts',
  pause: 'a holder is paused',
  'cut-off': 'a holder cannot reach a server',
  'late-signal': 'a holder cannot reach a server',
  signal: 'a holder works on after its signal',
  'broken-connection': "a holder's connection breaks",
  'server-clock': "a server's clock jumps",
  'worker-clock': "a worker's clock jumps",
  'never-freed': 'a caller dies or loses its connection',
  'holder-away': 'a caller that has the lock is paused or cut off',
  'half-open': 'a server loses power',
  'lost-call': 'a fault hits a waiting call',
  'no-reconnect': 'a connection breaks',
  'minority-away': 'a minority of the servers is away',
  'ends-process': 'a holder may have lost the lock',
  'rejects-after-work': 'a holder may have lost the lock',
};

/** Advice for each cause. Fencing tokens are left out, because the card's first paragraph covers them. */
const remedies: { readonly [Cause in LimitCause]?: string } = {
  'long-work': 'Choose a lease that is longer than any work, or a lock that renews it.',
  'late-start': 'Choose a lease that is much longer than the work.',
  'server-forgot': 'Use servers that sync and replicate each write before they answer.',
  'connection-lock': 'No setting of the server prevents that. Stop the work when the connection ends.',
  'server-clock': 'Let NTP slew the clocks of servers, and never step them.',
  'worker-clock': 'Let NTP slew the clocks of workers, and never step them.',
  signal: 'Stop the work when the signal aborts.',
  'late-signal': 'So do not rely on this signal alone. If the lock promises more, state signalsInTime: true.',
  'never-freed': 'Give the lock a lease, or be ready to free it by hand.',
  'holder-away': 'Give the lock a lease, or let the server end a session that is silent.',
  'half-open': 'Switch on TCP keep-alive in the client, or give its requests a timeout.',
  'lost-call': 'Give the requests of the client a timeout.',
  'no-reconnect': 'Use a client that reconnects, or end the process so that it is restarted.',
  'minority-away': 'If the library must work then, state majoritySuffices: true, which makes this a mistake.',
  'ends-process': 'That stops the work, so run the worker under a supervisor that restarts it.',
  'rejects-after-work': 'Do not take a rejection to mean that the work has not run.',
};

export function limitText(column: CardColumn, cause: LimitCause, library: Library): string {
  const meanings: { readonly [Column in CardColumn]: string } = {
    exclusion: `There were ${tooMany(library)} at once.`,
    fencing: 'A later holder got a token that was not higher.',
    early: 'A participant was released early.',
    generations: 'A participant was released early.',
    progress: 'Callers were left waiting.',
    errors: '',
  };
  return [meanings[column], limitWords[cause], remedies[cause] ?? ''].filter((one) => one !== '').join(' ');
}
