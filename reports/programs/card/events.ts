/** The observations of a report card's harness, each as the rest of a sentence that begins with its host. */
import type { CardObservation } from '../../../properties/programs/data/card-observations.ts';
import { preciseDuration } from '../../words/figures.ts';

type CardWords = {
  readonly [Kind in CardObservation['kind']]: (o: Extract<CardObservation, { kind: Kind }>) => string;
};

const ending = (error: string | null): string => (error === null ? 'return' : `reject with ${error}`);

export const cardEvents: CardWords = {
  cardAsked: (o) => `called the adapter for caller ${o.caller}, with ${o.names.join(', ')}`,
  cardEntered: (o) => `began the work${o.token === null ? '' : ` with token ${o.token}`}`,
  cardTold: () => 'saw the signal of its work abort',
  cardNests: () => 'called the adapter again, inside the work',
  cardNested: (o) => (o.hasEntered ? 'began the nested work' : `saw the nested call ${ending(o.error)}`),
  cardLeft: (o) => `ended the work${o.threw ? ' with an error' : ''}`,
  cardSettled: (o) => `saw the adapter ${ending(o.error)}`,
  cardAbandoned: () => 'gave up waiting at the barrier',
  cardCrashed: (o) => `saw ${o.process} end with ${o.error}`,
  cardMoment: () => 'came to a moment at which a script can begin its fault',
  cardDoomed: () => 'was chosen as the holder that the script kills',
  cardResumed: () => 'was in place, so the fault of the script could end',
  cardStuck: () => 'gave up waiting for the callers of its script',
  cardScriptBegan: () => 'began its script',
  cardScriptEnded: () => 'ended its script',
  cardNestRejected: (o) => `saw the nested call ${ending(o.error)}`,
  cardReadClock: () => 'read its wall clock',
  cardHeard: () => 'got data from a server',
  processHit({ how, process, us }) {
    if (how === 'freeze' || how === 'prolong') return `had ${process} paused`;
    if (how === 'slow') return `had slower files for ${preciseDuration(us)}`;
    return how === 'kill' ? `had ${process} killed` : `had ${process} paused for ${preciseDuration(us)}`;
  },
  stepToTake: () => 'made a step to take the lock, or to arrive',
  stepToWait: () => 'made a step while it waited',
  stepToKeep: () => 'made a step during the work',
  stepToRelease: () => 'made a step to give the lock back',
};
