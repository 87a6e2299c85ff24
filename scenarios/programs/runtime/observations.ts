/** Programs choose no kinds of observation themselves, so all that their runs can have are known. */
import type { CardObservation } from '../../../properties/programs/data/card-observations.ts';
import type { MessageObservation } from '../../../core/observe-messages.ts';
import type {
  ClientObservation,
  GroupObservation,
  ProgramObservation,
  WorldObservation,
} from '../../../core/observe.ts';
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../../core/final-check.ts';

type Observed =
  | ProgramObservation
  | MessageObservation
  | GroupObservation
  | CardObservation
  | ClientObservation
  | WorldObservation;
/** The notes and the messages of a program's Raft stand for these two. */
type Meant = 'leaderElected' | 'voted';
/** The client with which `init raft` tries a Raft emits this. */
type OfProber = 'served';

/** An object, so that the compiler notices a missing kind. */
const kinds: { readonly [Kind in Observed['kind'] | Meant | OfProber]: 0 } = {
  leaderElected: 0,
  voted: 0,
  served: 0,
  [FINAL_CHECK_BEGAN]: 0,
  [FINAL_CHECK_ENDED]: 0,
  printed: 0,
  exited: 0,
  sigterm: 0,
  closedEarly: 0,
  graceOutlasted: 0,
  keptAlive: 0,
  deployed: 0,
  recorded: 0,
  recorderEnded: 0,
  sometimes: 0,
  workerDied: 0,
  childKilled: 0,
  timerRan: 0,
  requestTaken: 0,
  requestCancelled: 0,
  requestAnswered: 0,
  callRejected: 0,
  rested: 0,
  restEnded: 0,
  handlerWaits: 0,
  listened: 0,
  errorPrinted: 0,
  loopRan: 0,
  connectionOpened: 0,
  connectionClosed: 0,
  dataUsed: 0,
  statementRan: 0,
  dataExpired: 0,
  stubFailed: 0,
  stubAsked: 0,
  workedOn: 0,
  inGroup: 0,
  raftSent: 0,
  raftGot: 0,
  cardAsked: 0,
  cardEntered: 0,
  cardTold: 0,
  cardNests: 0,
  cardNested: 0,
  cardLeft: 0,
  cardSettled: 0,
  cardAbandoned: 0,
  cardCrashed: 0,
  cardMoment: 0,
  cardDoomed: 0,
  cardResumed: 0,
  cardStuck: 0,
  cardScriptBegan: 0,
  cardScriptEnded: 0,
  cardNestRejected: 0,
  cardReadClock: 0,
  cardHeard: 0,
  processHit: 0,
  stepToKeep: 0,
  stepToRelease: 0,
  stepToTake: 0,
  stepToWait: 0,
  invoked: 0,
  queued: 0,
  completed: 0,
  roundBegan: 0,
  started: 0,
  crashed: 0,
  paused: 0,
  resumed: 0,
  readinessTold: 0,
  stateShown: 0,
  fsyncStarted: 0,
  fsynced: 0,
  folderSynced: 0,
  damaged: 0,
  diskRefused: 0,
  connectionHit: 0,
  addressChanged: 0,
  faultStarted: 0,
  faultEnded: 0,
  healed: 0,
  pauseBegan: 0,
  pauseEnded: 0,
  threw: 0,
};

export const kindsOfPrograms: readonly string[] = Object.keys(kinds);
