/**
 * Chooses the points at which faults are injected into a user's lock, and words them for reports.
 *
 * A *scene* is a fixed sequence of calls, in which one worker process, the *victim*, is watched. Its *steps*
 * are its requests, its file operations and the start of its work. A *gap* lies between two consecutive
 * steps, such as GET and DEL. Each fault is tried once in each distinct gap.
 */
import { rollup } from 'd3-array';
import type { VictimPhase } from '../../../../properties/programs/data/card-observations.ts';
import { stepKey } from '../../../../properties/programs/card/step-keys.ts';
import type { CardLayout } from '../../../../properties/programs/data/card.ts';
import type { Scene, ServerFault, WorkerFault } from './script.ts';
import type { Step } from './steps.ts';

/**
 * A fault falls between two steps: after a request has left, or before a system call acts. Null stands for
 * the start and the end of the scene.
 */
export interface Gap {
  /** Equal gaps are tried once. That folds a loop which polls, and the steps that scenes have in common. */
  readonly key: string;
  /** The index of the moment at which the fault begins, and that moment. */
  readonly moment: number;
  readonly step: Step;
  readonly before: Step | null;
  readonly after: Step | null;
}

/** The first occurrence of each gap. */
export function gapsOf(steps: readonly Step[], scene: Scene, kind: CardLayout['kind']): readonly Gap[] {
  const isOwn = (step: Step | undefined): boolean => step?.isRoutine !== true && step?.kind !== 'is-due';
  const nearest = (from: number, direction: number): Step | null => {
    let at = from;
    while (!isOwn(steps[at])) at += direction;
    return steps[at] ?? null;
  };
  const gaps = steps.flatMap((step, moment): Gap[] => {
    if (step.isRoutine === true) return [];
    const earlier = nearest(moment - 1, -1);
    const later = nearest(moment + 1, 1);
    const [before, after] = step.kind === 'calls' ? [earlier, step] : [step, later];
    // In these scenes, the other callers are placed differently, so an equal gap of another scene does not
    // make this one redundant.
    const isApart = kind === 'barrier' || (scene.name === 'company' && scene.victim === 'read');
    const phase = kind === 'barrier' ? '' : step.phase.replace('takes-over', 'takes');
    const where = [isApart ? scene.name : '', phase];
    // In a protocol that we cannot decode, heartbeats look like any message, and would form a new gap with
    // each of the others. So the key of such a gap has only its first step.
    const isAlone = step.kind === 'is-due' || (after?.isUnread === true && step.kind === 'sends');
    const ends = (isAlone ? [step] : [before, after]).map((one) => [
      one?.label,
      one?.isScript === true ? '' : one?.line,
      // The same script may do different things, as its arguments say.
      one?.name.replace(/^\S+/, ''),
    ]);
    const key = JSON.stringify([scene.victim, scene.rivals, where, ends]);
    return [{ key, moment, step, before: step.kind === 'is-due' ? earlier : before, after }];
  });
  return [
    ...rollup(
      gaps,
      ([first]) => first,
      ({ key }) => key,
    ).values(),
  ].filter((gap) => gap !== undefined);
}

export function canHit(fault: WorkerFault, { step, before }: Gap): boolean {
  // `overtaken` tests whether a caller acts on a stale read. So it must have read, and not yet hold the lock.
  if (fault === 'overtaken') return isAsking(step) && before !== null;
  if (fault === 'vacated') return step.phase === 'keeps';
  return (fault !== 'held' && fault !== 'dropped') || step.kind === 'sends';
}

function isAsking({ phase }: Step): boolean {
  return phase !== 'keeps' && phase !== 'releases';
}

/** Returns the keys of the steps around a gap. Equal mistakes in gaps that share a key are one finding. */
export function endsOf({ before, after, step }: Gap): readonly string[] {
  const keyOf = (one: Step): string =>
    stepKey(isAsking(one) ? 'asking' : one.phase === 'keeps' ? 'inside' : 'releasing', one.label);
  return [...new Set([before, step, after].flatMap((one) => (one === null ? [] : keyOf(one))))];
}

export function lineOf({ step, before, after }: Gap): string {
  return [step, before, after].find((one) => one !== null && one.line !== '')?.line ?? '';
}

const ofLock: { readonly [Phase in VictimPhase]: string } = {
  takes: 'taking the free lock',
  waits: 'waiting in the middle of a queue',
  'takes-over': 'taking over the lock in a queue',
  keeps: 'holding the lock',
  releases: 'releasing the lock',
};

const ofElection: typeof ofLock = {
  takes: 'campaigning alone',
  waits: 'waiting behind the leader, and before another candidate',
  'takes-over': 'taking over from the leader',
  keeps: 'leading',
  releases: 'resigning',
};

/** `releasing the lock as a reader` */
function doingOf(
  { step: { phase } }: Gap,
  scene: Scene,
  kind: CardLayout['kind'],
  hasReaders: boolean,
): string {
  if (kind === 'barrier') {
    const place = scene.name === 'middle' ? 'before a late participant' : scene.name;
    if (phase === 'takes-over') return `leaving the barrier, having arrived ${place}`;
    return phase === 'releases' ? `finishing its round, having arrived ${place}` : `arriving ${place}`;
  }
  const afterDeath =
    kind === 'lock' ? 'taking the lock of a killed holder' : 'campaigning after the leader was killed';
  const doing =
    phase === 'takes' && scene.name === 'orphan'
      ? afterDeath
      : (kind === 'lock' ? ofLock : ofElection)[phase];
  const [victim, rival] = [scene.victim, scene.rivals].map((mode) => (mode === 'read' ? 'reader' : 'writer'));
  if (scene.name === 'company')
    return `${doing.replace('free ', '')} beside another ${hasReaders ? 'reader' : 'holder'}`;
  return hasReaders ? `${doing} as a ${victim} against a ${rival}` : doing;
}

function stepWords({ kind, name, line }: Step): string {
  if (kind === 'works') return 'its work';
  return line === '' ? name : `${name} (${line})`;
}

/** `between GET (lock.js:41) and DEL (lock.js:44)` */
function whenOf({ step, before, after }: Gap): string {
  if (step.kind === 'is-due') return 'just when its turn came';
  if (step.kind === 'works')
    return after === null ? 'in its work' : `in its work, before ${stepWords(after)}`;
  if (before === null) return `before ${stepWords(step)}`;
  if (after === null) return `after ${stepWords(before)}`;
  const isRepeated = stepWords(before) === stepWords(after) && after.line !== '' && after.isUnread !== true;
  return `between ${stepWords(before)} and ${isRepeated ? 'the following ' : ''}${stepWords(after)}`;
}

function faultWords(fault: WorkerFault, gap: Gap): string {
  const { step } = gap;
  if (fault === 'held') return `had its ${stepWords(step).replace(/^a /, '')} held up on the way`;
  if (fault === 'dropped')
    return `lost its connection before its ${stepWords(step).replace(/^a /, '')} arrived`;
  if (fault === 'vacated') return `was paused ${whenOf(gap)}, while others took the lock and gave it back`;
  if (fault === 'overtaken') return `was paused for two turns of others ${whenOf(gap)}`;
  if (fault === 'lost')
    return step.kind === 'sends'
      ? `lost the response to ${stepWords(step)}`
      : `had its connections broken ${whenOf(gap)}`;
  return `was ${{ pause: 'paused', kill: 'killed', cut: 'cut off' }[fault]} ${whenOf(gap)}`;
}

export interface GapWords {
  /** `releasing the lock, between GET (lock.js:41) and DEL (lock.js:44)` */
  readonly name: string;
  /** `While releasing the lock, caller 1 was paused between GET (lock.js:41) and DEL (lock.js:44)` */
  readonly sentence: string;
  /** `a caller was paused between GET (lock.js:41) and DEL (lock.js:44)` */
  readonly event: string;
}

export function gapWords(
  gap: Gap,
  fault: WorkerFault,
  { scene, caller }: { readonly scene: Scene; readonly caller: number },
  kind: CardLayout['kind'],
  hasReaders: boolean,
): GapWords {
  const doing = doingOf(gap, scene, kind, hasReaders);
  return {
    name: `${doing}, ${whenOf(gap)}`,
    sentence: `While ${doing}, caller ${caller} ${faultWords(fault, gap)}`,
    event: `a caller ${faultWords(fault, gap)}`,
  };
}

const serverWords: { readonly [Fault in ServerFault]: string } = {
  'server-cut': 'cut off',
  'server-kill': 'killed',
  restart: 'restarted',
  'power-cut': 'restarted by a power cut',
};

/** @param servers their names */
export function serverGapWords(
  gap: Gap,
  fault: ServerFault,
  { scene, caller }: { readonly scene: Scene; readonly caller: number },
  kind: CardLayout['kind'],
  servers: readonly string[],
): GapWords {
  const doing = `${doingOf(gap, scene, kind, false)}, ${whenOf(gap)}`;
  const hit = `${servers.join(' and ')} ${servers.length === 1 ? 'was' : 'were'} ${serverWords[fault]}`;
  return {
    name: `${servers.join(' and ')} ${serverWords[fault]} while ${doing}`,
    sentence: `While caller ${caller} was ${doing}, ${hit}`,
    event: `${hit} while a caller was ${doing}`,
  };
}
