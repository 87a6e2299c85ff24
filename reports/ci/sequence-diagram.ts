/**
 * A violation as a Mermaid sequence diagram: who sent what to whom, and what happened where, down to the
 * violation. Small enough for the places that show it: GitLab renders no diagram above 2,000 characters
 * without being asked.
 */
import { deliveryOf } from '../words/event-text.ts';
import { instant, wrap } from '../words/figures.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import type { ExplainedViolation } from '../result/tally.ts';
import { oneLine } from '../words/visible-text.ts';
import type { StepArrow, TimelineStep } from '../timeline/step.ts';

export const maxMessages = 12;
export const maxCharacters = 1_900;
/** Characters of one text, the longest that leaves the diagram within its bound is taken. */
const textLengths = [400, 200, 140, 90, 70, 50, 35, 20, 10];

/** Mermaid does not wrap a text by itself, and one long note would make the whole diagram tiny. */
const lineWidth = 90;

const mermaidArrows = { request: '->>', response: '-->>', lost: '-x' } as const;

/** What a diagram uses of a timeline's step. */
type DiagramStep = Pick<
  TimelineStep,
  'number' | 'at' | 'node' | 'text' | 'decides' | 'isMistake' | 'isRequired' | 'arrow' | 'isMinor' | 'states'
>;

/** An arrow between two hosts, or a note. */
interface Line {
  /** Null for a note. */
  readonly from: number | null;
  /** Null for a note that concerns no host in particular. */
  readonly to: number | null;
  readonly kind?: StepArrow['kind'];
  readonly text: string;
  /** Before the text, never cut. */
  readonly head: string;
}

/**
 * The diagram, without the fence around it: at most 12 messages and 1,900 characters, whatever the texts are.
 * It shows the timeline of the violation under the same numbers as everywhere; where there is none, the last
 * events before it, the oldest left out (a note says how many).
 */
export function sequenceDiagram(
  reported: Omit<ExplainedViolation, 'timeline'> & { readonly timeline?: readonly DiagramStep[] | undefined },
): string {
  const timeline = reported.timeline ?? [];
  const lines =
    timeline.length > 0
      ? timelineLines(lastSteps(timeline))
      : eventLines({ ...reported, timeline: undefined });
  for (const length of textLengths) {
    const diagram = draw(lines, reported, length);
    if (diagram.length <= maxCharacters) return diagram;
  }
  throw new Error(`a diagram of ${lines.length} messages is longer than ${maxCharacters} characters`);
}

/**
 * A long timeline keeps its deciding step, however early it is. Among changes of state, the minor ones go
 * first, and then the faults of the plan, which the text above the diagram lists.
 */
function lastSteps(timeline: readonly DiagramStep[]): readonly DiagramStep[] {
  if (timeline.at(-1)?.states !== undefined) {
    const rank = ({ isMinor, isRequired, node }: DiagramStep): number =>
      isRequired === true ? 3 : isMinor === true ? 0 : node === null ? 1 : 2;
    const kept = timeline
      .slice(0, -1)
      .toSorted((a, b) => rank(a) - rank(b))
      .slice(1 - maxMessages);
    return [...timeline.filter((step) => kept.includes(step)), timeline.at(-1)!];
  }
  const rank = ({ decides, isRequired }: DiagramStep): number => Number(decides ?? isRequired ?? false);
  const kept = timeline.toSorted((a, b) => rank(a) - rank(b)).slice(-maxMessages);
  return timeline.filter((step) => kept.includes(step));
}

function draw(lines: readonly Line[], run: RunHosts, length: number): string {
  const hosts = new Set(lines.flatMap(({ from, to }) => [from, to]).filter((host) => host !== null));
  // A note has to stand somewhere.
  if (hosts.size === 0) hosts.add(0);
  // A service may be called `end`, `loop` or `proxy-x`, which mean something to Mermaid.
  const idOf = (host: number): string => (run.hostNames === undefined ? hostName(host, run) : `h${host}`);
  const participants = [...hosts].sort((a, b) => a - b);
  const ends = [...new Set([participants[0]!, participants.at(-1)!])].map(idOf).join(',');
  return [
    'sequenceDiagram',
    ...participants.map((host) =>
      run.hostNames === undefined
        ? `  participant ${idOf(host)}`
        : `  participant ${idOf(host)} as ${mermaidText(hostName(host, run), length)}`,
    ),
    ...lines.map(({ from, to, kind = 'request', head, text }) => {
      const words = `${head}${mermaidText(text, length)}`;
      const place = to === null ? ends : idOf(to);
      const arrow = mermaidArrows[kind];
      return from === null ? `  Note over ${place}: ${words}` : `  ${idOf(from)}${arrow}${place}: ${words}`;
    }),
  ].join('\n');
}

/** The last step is the violation. */
function timelineLines(timeline: readonly DiagramStep[]): Line[] {
  return timeline.map((step, i) => ({
    ...(step.arrow ?? { from: null, to: step.node, text: step.text }),
    head: `${step.number}. ${instant(step.at)} ${i === timeline.length - 1 ? '✗ ' : step.isMistake === true ? '(mistake) ' : step.decides === true ? '(trigger) ' : ''}`,
  }));
}

function eventLines(violation: ExplainedViolation): Line[] {
  const { finding } = violation;
  const all = linesBefore(violation);
  const room = maxMessages - 1;
  const shown = all.length <= room ? all : all.slice(all.length - (room - 1));
  const earlier = { from: null, to: null, head: '', text: `${all.length - shown.length} earlier` };
  const where = finding.evidence.at(-1)?.node ?? finding.nodes[0] ?? shown.at(-1)?.to ?? 0;
  const text = `${finding.property}: ${finding.message}`;
  return [
    ...(shown.length < all.length ? [earlier] : []),
    ...shown,
    { from: null, to: where, head: `${instant(finding.at)} ✗ `, text },
  ];
}

/** The records before the violation and its evidence, in order, without repetitions. */
function linesBefore({ finding, lastEvents }: ExplainedViolation): Line[] {
  const known = new Set(lastEvents.map(({ at, host, text }) => `${at} ${host} ${text}`));
  const evidence = finding.evidence
    .filter(({ at, node, text }) => !known.has(`${at} ${node} ${text}`))
    .map(({ at, node, text }) => ({ at, seq: finding.seq, host: node, kind: '', text }));
  return [...lastEvents, ...evidence].sort((a, b) => a.at - b.at || a.seq - b.seq).map(lineOf);
}

function lineOf({ at, host, kind, text }: ExplainedViolation['lastEvents'][number]): Line {
  const head = `${instant(at)} `;
  const delivery = kind === 'deliver' ? deliveryOf(text) : null;
  if (delivery?.to !== host) return { from: null, to: host, head, text };
  return { from: delivery.from, to: host, head, text: delivery.words };
}

/**
 * A text behind a colon: in one line, with entity codes (https://mermaid.js.org/syntax/sequenceDiagram.html)
 * for what ends a statement, opens a directive, a formula, a tag or a comment.
 */
function mermaidText(text: string, max: number): string {
  const line = oneLine(text, max);
  if (line === '') return '—';
  return wrap(line, lineWidth)
    .map((part) => part.replace(/[#;%$<>&`\\{}]/g, (one) => `#${one.charCodeAt(0)};`))
    .join('<br/>');
}
