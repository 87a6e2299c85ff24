/** `stormglass consensus`: tells a one-minute timeline from a real run. */
import { columns, counted, wrap } from '../../../reports/words/figures.ts';
import type { Style } from '../../../reports/words/style.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { plant } from '../../bugs/bug.ts';
import { bugNamed } from '../../bugs/planted-scenario.ts';
import { Narrator, type Heading, type Line } from './narrator.ts';
import { demonstration } from './script.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { storedFinding } from '../../../reports/result/stored-finding.ts';

const signs = { leader: '●', follower: '·', down: '✗' } as const;

function lanesOf(line: Line, paint: Style): string {
  return line.lanes
    .map((lane, node) => {
      const sign = signs[lane];
      const shown = lane === 'leader' ? paint.good(sign) : lane === 'down' ? paint.bad(sign) : sign;
      return line.host === `n${node}` ? paint.strong(shown) : shown;
    })
    .join(' ');
}

/** The width of the time, the lanes and the host, which stand before the text of a line. */
const marginColumns = 24;

function linesOf(line: Line, paint: Style): string[] {
  const at = (line.atUs / 1e6).toFixed(3).padStart(7);
  const margin = `  ${paint.faint(`${at} s`)}  ${lanesOf(line, paint)}  ${line.host}  `;
  return wrap(line.text, columns - marginColumns).map(
    (text, i) =>
      (i === 0 ? margin : ' '.repeat(marginColumns)) +
      (line.mood === 'plain' ? text : paint[line.mood](text)),
  );
}

function formatHeading({ title, introduction }: Heading, paint: Style): string[] {
  return ['', paint.strong(title), ...(introduction === undefined ? [] : wrap(introduction, columns)), ''];
}

/** Wraps a paragraph, and highlights its first words. */
function paragraph(head: string, text: string, highlight: (text: string) => string): string[] {
  return wrap(`${head} ${text}`, columns).map((line, i) =>
    i === 0 ? highlight(head) + line.slice(head.length) : line,
  );
}

function verdictOf(result: SeedResult, properties: readonly string[], paint: Style): readonly string[] {
  const { counts, findings } = result;
  const checked = counted(properties.length, 'property', 'properties');
  const verdict =
    findings.length === 0
      ? paragraph(
          'Passed:',
          `none of ${checked} was violated, and the clients' ${counts.operationsOk} successful operations are linearizable.`,
          paint.good,
        )
      : findings.flatMap(({ property, message }) => paragraph(`Violated: ${property}.`, message, paint.bad));
  return [
    '',
    ...verdict,
    `Hash ${result.hash}. The same command repeats this run, with the same hash.`,
    'To see what each property checks, run: npx stormglass list --all',
  ];
}

/**
 * Runs a seed and prints its timeline.
 * @param bug id of a planted bug to add, or `undefined`
 * @returns 0 if everything held, 1 after a violation
 * @throws InputError `UNKNOWN_BUG`
 */
export function consensus(seed: number, bug: string | undefined, json: boolean, outlet: Outlet): number {
  const mistake = bug === undefined ? undefined : bugNamed(bug);
  const paint = outlet.style;
  const say = (lines: readonly string[]): void => {
    if (!json) outlet.say(lines);
  };
  const narrator = new Narrator((heading: Heading | null, line: Line) => {
    say([...(heading === null ? [] : formatHeading(heading, paint)), ...linesOf(line, paint)]);
  });
  say(
    wrap(
      `A simulated run of the built-in Raft with seed ${seed}, three replicas (n0 to n2) and four clients (c0 to c3). Each line shows the virtual time, the state of each replica (${signs.leader} leader, ${signs.follower} not the leader, ${signs.down} down), and who does what.`,
      columns,
    ),
  );
  if (mistake !== undefined)
    say(wrap(`Planted bug: ${mistake.mistake}`, columns).map((line) => paint.warn(line)));
  const play = demonstration([narrator.goal]);
  const result = runSeed(mistake === undefined ? play : plant(play, mistake), seed);
  const properties = play.properties.map(({ id }) => id);
  say(verdictOf(result, properties, paint));
  if (json) {
    const { hash, findings, counts } = result;
    outlet.document({
      seed,
      bug: bug ?? null,
      chapters: narrator.chapters,
      checked: { properties, counts },
      findings: findings.map(storedFinding),
      hash,
    });
  }
  return result.findings.length > 0 ? exitCodes.violated : exitCodes.held;
}
