/** A failure in 30 lines: what went wrong, its cause, the user's lines, a few steps, and one command. */
import { citesRaftMessages, detailOf } from '../../../properties/finding.ts';
import { keptFaultsSentence } from '../../result/finding-faults.ts';
import { isOfService, mistakeOf, placesOf, type CodePlace } from '../../result/places.ts';
import type { ExplainedViolation } from '../../result/tally.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import {
  fileAndLine,
  isDeciding,
  keyStepsMax,
  raftKeyStepsMax,
  timelineSentence,
  type TimelineStep,
} from '../../timeline/step.ts';
import { replayCommands } from '../../words/commands.ts';
import { instant } from '../../words/figures.ts';
import { headingOf } from '../../words/heading.ts';
import { notShrunkSentence, otherSeedSentence } from '../../words/shrunk-words.ts';
import { secondRunSentence } from '../second-run-words.ts';
import type { Style } from '../../words/style.ts';
import { oneLine } from '../../words/visible-text.ts';
import { formatCodeFrame, type Sources } from './code-frame.ts';
import { paragraph, wholeParagraph, width } from './width.ts';
import { treatmentOf } from '../../layer.ts';
import type { Room } from '../../layer.ts';
import { wayLines } from '../../../properties/data/mistake.ts';

const usualLimits = { lines: 30, messageLines: 3, steps: keyStepsMax, stepLines: 3 };
/** The steps of a Raft are messages of two lines, and one that breaks a rule comes with the reason. */
const raftLimits = { lines: 50, messageLines: 7, steps: raftKeyStepsMax, stepLines: 5 };
/** With the heading, the cause ends within the first ten lines. */
const causeLinesMax = 6;
const frameLinesMax = 4;
const waitsMax = 3;
const detailsMax = 12;
/** Without the lookbehind, a long word would take quadratic time. */
const placeInText = /(?<![^\s(])[^\s(]+:\d+/g;

export function formatShortFailure(run: ExplainedViolation, sources: Sources, style: Style): string[] {
  const { finding, scenario, shrunkFrom } = run;
  const keptFaults = keptFaultsSentence(run);
  const top = [
    `${style.bad('✗')} ${style.strong(headingOf(finding))} — ${scenario}, seed ${(shrunkFrom ?? run).seed}`,
    ...paragraph('  ', finding.message, limitsOf(run).messageLines),
    // These details say who voted and who acknowledged, or what two entries or two leases were.
    ...(limitsOf(run) !== usualLimits || finding.rule === 'different-logs'
      ? (finding.details ?? [])
      : []
    ).flatMap((line) => paragraph('  ', line, 3)),
    ...causeLines(run),
    ...(keptFaults === null ? [] : paragraph('  ', keptFaults, Infinity)),
    ...originLines(run),
    ...(run.secondRun === undefined ? [] : paragraph('  ', secondRunSentence(run.secondRun), 4)),
  ];
  const frame = formatCode(run, sources, frameLinesMax, style);
  const before = [...top, ...apart(frame), ''];
  const after = ['', `  Replay: ${replayCommands(run)[0]![1]}`];
  const edits = finding.editLine === undefined ? [] : paragraph('  ', finding.editLine, 3);
  const pending = [...pendingLines(run, sources), ...edits];
  const middle = [
    ...whatHappened(run, limitsOf(run).lines - before.length - pending.length - after.length),
    ...pending,
  ];
  return [...before, ...middle, ...after.slice(middle.length === 0 ? 1 : 0)];
}

/** Says so if the run is the whole one, or was made from another seed. */
function originLines({ shrunkFrom: from, whyNotShrunk }: ExplainedViolation): readonly string[] {
  if (whyNotShrunk !== undefined) return paragraph('  ', notShrunkSentence(whyNotShrunk), Infinity);
  return from?.otherSeed === undefined ? [] : paragraph('  ', otherSeedSentence(from), 4);
}

function limitsOf({ finding }: ExplainedViolation): Room {
  const needsDetails = detailOf(finding, 'history')?.needsDetails ?? finding.detail?.kind === 'lost-folder';
  return treatmentOf(finding).room ?? (needsDetails || citesRaftMessages(finding) ? raftLimits : usualLimits);
}

/** The lines to change, and the way to them if the details do not have it. */
export function formatCode(run: ExplainedViolation, sources: Sources, most: number, style: Style): string[] {
  const hasWay = treatmentOf(run.finding).wholeDetails !== undefined;
  const markedMax = hasWay && most > frameLinesMax ? 3 : 2;
  const way = hasWay ? [] : wayLines(mistakeOf(run)?.way ?? []);
  return [
    ...formatCodeFrame(markedPlaces(run, sources).slice(0, markedMax), sources, most, style),
    ...way.flatMap((line) => paragraph('  ', line, 2)),
  ];
}

function apart(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', ...lines];
}

/** If the experiments have proved no cause, their result stands in its place. */
function causeLines({ finding, explanation }: ExplainedViolation): readonly string[] {
  const cause = finding.cause ?? explanation?.cause ?? explanation?.condition;
  return cause === undefined ? [] : paragraph('  Cause: ', cause, causeLinesMax);
}

/** The lines that the cause names say more than that of an assertion, which only sees the damage. */
function markedPlaces(run: ExplainedViolation, sources: Sources): readonly string[] {
  const { explanation, finding } = run;
  const timeline = run.timeline ?? [];
  const namedIn = (text = ''): readonly string[] =>
    (text.match(placeInText) ?? []).flatMap((named) => {
      const step = timeline.find(({ place = '' }) => fileAndLine(place) === fileAndLine(named));
      return step === undefined ? [named] : isOfService(step, run.servers) ? [step.place!] : [];
    });
  const measured = [explanation?.cause, ...(explanation?.waits ?? []).map(({ text }) => text)].flatMap(
    namedIn,
  );
  const isAssertion = finding.rule === 'assertion-failed';
  const all = isAssertion ? [...measured, ...placesOf(run)] : [...placesOf(run), ...measured];
  const hasLine = (one: CodePlace | null): boolean => one?.line != null;
  const own = all.map((place) => sources.find(place)).filter(hasLine);
  const found =
    own.length > 0
      ? own
      : placesOf(run)
          .map((place) => sources.findAnywhere(place))
          .filter(hasLine);
  return [...new Set(found.map((one) => `${one!.file}:${one!.line!}`))];
}

function pendingLines(run: ExplainedViolation, sources: Sources): readonly string[] {
  // The replicas of a Raft always wait for a timer.
  const waits = citesRaftMessages(run.finding) ? [] : (run.explanation?.waits.slice(0, waitsMax) ?? []);
  // The folder of a package's file is its name, so that stays.
  const withoutFolders = (text: string): string =>
    text.replaceAll(placeInText, (place) => (sources.find(place) === null ? place : fileAndLine(place)));
  return waits.flatMap(({ node, text }) =>
    paragraph('  Pending: ', `${hostName(node, run)} ${withoutFolders(text)}.`, 2),
  );
}

/** A finding without a timeline, such as a trial of `atomicCalls()`, tells all in its details. */
function whatHappened(run: ExplainedViolation, room: number): readonly string[] {
  const { finding } = run;
  const timeline = run.timeline ?? [];
  if (timeline.length === 0)
    return (finding.details ?? [])
      .filter((line) => line !== finding.editLine)
      .slice(0, Math.min(room, detailsMax))
      .map((line) => `  ${line}`);
  const limits = limitsOf(run);
  const last = timeline.filter(({ isMinor }) => isMinor !== true).slice(-Math.min(limits.steps, room));
  const steps = timeline.filter(
    (step) => last.includes(step) || (step.decides ?? step.isMistake ?? step.isRequired) === true,
  );
  const widest = Math.max(...steps.map(({ at }) => instant(at).length));
  const headOf = ({ at, decides, isMistake }: TimelineStep): string =>
    `  ${(decides ?? isMistake) === true ? '>' : ' '} ${instant(at).padStart(widest)}  `;
  const linesOf = (step: TimelineStep, most: number): readonly string[] =>
    stepLines(headOf(step), step, run, most);
  // The longest steps are cut first, and among those the earliest.
  const allowed = steps.map((step) => linesOf(step, limits.stepLines).length);
  while (allowed.reduce((sum, count) => sum + count, 0) > Math.max(room, steps.length))
    allowed[allowed.indexOf(Math.max(...allowed))]! -= 1;
  // The steps that the finding rests on are shown whole. The report then gets longer, and the others lose
  // nothing.
  return steps.flatMap((step, i) => linesOf(step, isDeciding(step) ? Infinity : allowed[i]!));
}

/** A step that is cut keeps its place, and a short last sentence such as `This was the second time`. */
function stepLines(
  head: string,
  step: TimelineStep,
  run: ExplainedViolation,
  most: number,
): readonly string[] {
  const place = step.place === undefined ? step.within : fileAndLine(step.place);
  const where = place === undefined ? '' : ` (${place})`;
  const whole = timelineSentence(step, run);
  if (most === Infinity) return wholeParagraph(head, whole + where);
  const sentence = whole.length + where.length > (width - head.length) * most ? tighter(whole, step) : whole;
  const remark = /\. [A-Z][a-z ]{1,28}$/.exec(sentence)?.[0] ?? '';
  const [start, end] = [sentence.slice(0, sentence.length - remark.length), remark + where];
  for (let max = (width - head.length) * most - end.length; ; max -= 4) {
    const lines = paragraph(head, oneLine(start, Math.max(1, max)) + end, most + 1);
    if (lines.length <= most || max <= 1) return lines.slice(0, most);
  }
}

/** In a sentence that must be cut, an error tells more than the connection and the request. */
function tighter(sentence: string, { dispensable = {} }: TimelineStep): string {
  const { connection = '', failedRequest = '' } = dispensable;
  const short = sentence.replace(connection, '');
  if (failedRequest.length < 20) return short;
  return short.replace(failedRequest, () => `${failedRequest.slice(0, 16)}…`);
}
