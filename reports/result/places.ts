/** Decides which lines of the user's code a finding points at. */
import type { Mistake } from '../../properties/data/mistake.ts';
import type { Finding } from '../../properties/finding.ts';
import type { Timeline, TimelineStep } from '../timeline/step.ts';
import { treatmentOf } from '../layer.ts';
import { detailOf } from '../../properties/finding.ts';

/** A line in a file of the user. */
export interface CodePlace {
  /** From the folder in which the command ran. */
  readonly file: string;
  /** From 1. Null: the finding is about the program as a whole. */
  readonly line: number | null;
}

export interface RunWithTimeline {
  readonly timeline?: Timeline | undefined;
  readonly finding: Finding;
  /** Hosts from this one on are clients. */
  readonly servers: number;
}

/** A frame of a stack: `at read (/home/me/shop.ts:3)`, or `at read (C:/me/shop.ts:3)`. */
export const stackFrame = /^(at (?:.*? \()?|at (?:async )?)((?:[A-Za-z]:)?\/.+?):(\d+)((?::\d+)?\)?)$/;

/** `src/shop.ts:14` */
export function formatPlace({ file, line }: CodePlace): string {
  return line === null ? file : `${file}:${line}`;
}

/** The lines in the stack of the finding's error, the innermost first, without those of packages. */
export function thrownAt({ details = [] }: Finding): readonly string[] {
  return details.flatMap((text) => {
    const [, , file, line] = stackFrame.exec(text) ?? [];
    return file === undefined || file.includes('/node_modules/') ? [] : [`${file}:${line!}`];
  });
}

/** The places of a finding, the main one first. They may be in packages. */
export function placesOf(run: RunWithTimeline): readonly string[] {
  // The mistake behind a lost folder is a call that is missing, so it has no line.
  if (detailOf(run.finding, 'lost-folder')?.consequence !== undefined) return [];
  // The lines of other messages would be taken for the mistake's.
  const mistake = run.timeline?.find(({ isMistake }) => isMistake === true);
  if (mistake !== undefined) return mistake.place === undefined ? [] : [mistake.place];
  const places = run.timeline?.at(-1)?.mistake?.places ?? placesWithoutMistake(run);
  return places.length > 0 ? places : placesInTimeline(inPackages(run));
}

export function mistakeOf(run: Pick<RunWithTimeline, 'finding' | 'timeline'>): Mistake | undefined {
  const { finding } = run;
  const { timeline } = run;
  return finding.mistake ?? timeline?.at(-1)?.mistake;
}

/** An application that is a package has no lines of the user, so those of packages count. */
function inPackages(run: RunWithTimeline): RunWithTimeline {
  return {
    ...run,
    timeline: run.timeline?.map((step) => ({
      ...step,
      ...(step.within !== undefined && { place: step.within }),
    })),
  };
}

/** The places that the finding itself names, or else the steps of its timeline. */
export function placesWithoutMistake(run: RunWithTimeline): readonly string[] {
  const { place = '', earlierPlace = '' } = run.finding;
  const more = treatmentOf(run.finding).innerPlace ?? thrownAt(run.finding)[0] ?? '';
  const lines = [place, earlierPlace, more].filter((one) => /:\d+$/.test(one));
  if (lines.length > 0) return [...new Set(lines)];
  return place === '' ? [...new Set(placesInTimeline(run))] : [place];
}

/** Whether the step has a line of a service, and not of a client. */
export function isOfService(step: TimelineStep, servers: number): boolean {
  return step.place !== undefined && (hostOfPlace(step) ?? servers) < servers;
}

/** The line of a request is its sender's. */
function hostOfPlace({ node, message }: TimelineStep): number | null {
  return message?.from ?? node;
}

/** The steps that prove the finding, the last one first. Without such, the last step of the failing call. */
function placesInTimeline(run: RunWithTimeline): readonly string[] {
  const { servers, finding } = run;
  const timeline = run.timeline ?? [];
  const isOwn = (step: TimelineStep): boolean => isOfService(step, servers);
  const proof = timeline.filter(({ rule }) => rule === 'conflict');
  const strand = proof.findLast((step) => step.strand !== undefined)?.strand;
  const ofCall = timeline.filter((step) => isOwn(step) && step.strand === strand && !proof.includes(step));
  const proving = proof.filter(isOwn).reverse();
  const placesIn = (steps: readonly TimelineStep[]): string[] => steps.map(({ place }) => place!);
  if (proving.length === 0)
    return finding.evidence.some(({ operation }) => operation !== undefined)
      ? placesIn(ofCall.slice(-1))
      : [];
  if (finding.rule !== 'no-time-limit') return placesIn(proving);
  // A timeout belongs to the line that sent the request, so that line comes before the one that awaits it.
  const sent = ofCall.filter((step) => hostOfPlace(step) === proving[0]!.node).slice(-1);
  return placesIn([...sent, ...proving]);
}
