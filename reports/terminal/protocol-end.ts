/** The end of a campaign of protocols with violations: one failure of each scenario, and the verdict. */
import { shownRun, type CampaignTally, type ScenarioTally } from '../result/tally.ts';
import type { ViolationKind } from '../result/tally.ts';
import { rerunCommand, shellWord } from '../words/commands.ts';
import { columns, label, wrap } from '../words/figures.ts';
import type { Style } from '../words/style.ts';
import { oneLine } from '../words/visible-text.ts';
import { formatProtocolFailure, screenLines } from './protocol-failure.ts';
import { formatWarnings } from './warnings.ts';
import { formatLostRepros, formatOpen, formatScenario, formatTroubles } from './terminal.ts';
import { hashLine, paint, verdictSentence } from './terminal.ts';

/** The header, progress, the line on shrinking, the empty lines around a failure, and the written files. */
const otherLines = 9;
/** Characters, for each further kind of violation. */
const messageMax = 120;

/**
 * A scenario lists its basic properties first. Their violations tend to cause the others. The headline of a
 * run stands before the other findings of that run.
 */
function inOrder({ kinds, about }: ScenarioTally): ViolationKind[] {
  const place = ({ property }: { readonly property: string }): number => about.properties.indexOf(property);
  const rank = (kind: ViolationKind): number =>
    Math.min(place(kind), ...(kind.example.finding.alsoViolated ?? []).map((other) => place(other) - 0.5));
  return [...kinds].sort((a, b) => rank(a) - rank(b) || a.example.seed - b.example.seed);
}

function formatFailures(tally: ScenarioTally, room: number, style: Style): string[] {
  const [first, ...rest] = inOrder(tally);
  if (first === undefined) return [];
  const others = rest.map(
    ({ property, example }) =>
      `${style.bad('✗')} ${style.strong(property)}, seed ${example.seed}: ${oneLine(example.finding.message, messageMax)}`,
  );
  const left = room - others.length - formatScenario(tally, style).length;
  return [...formatProtocolFailure(shownRun(first), left, style), '', ...others];
}

/** The command that prints every kind of violation. A seed runs on any machine, but shows only its own. */
function inFull({ scenarios, eventLimitMs }: CampaignTally, results: readonly string[]): string {
  const kinds = scenarios.flatMap(inOrder);
  const { example } = kinds[0]!;
  // A folder that took no repro takes no result either.
  return kinds.length > 1 && results.length > 0 && example.repro !== null
    ? `npx stormglass report ${results.map(shellWord).join(' ')}`
    : rerunCommand(example, eventLimitMs);
}

/**
 * @param traces whether to show where errors outside the simulated world were thrown
 * @param results the paths from which `report` can read this campaign
 */
export function formatProtocolEnd(
  campaign: CampaignTally,
  style: Style,
  traces: boolean,
  results: readonly string[] = [],
): string[] {
  const [verdict = '', ...rest] = wrap(verdictSentence(campaign), columns);
  const { scenarios } = campaign;
  const summary = [
    paint(verdict, campaign, style),
    ...rest,
    // Runs that end at a violation leave much untried.
    ...formatOpen({ ...campaign, scenarios: scenarios.filter(({ kinds }) => kinds.length === 0) }, false),
    hashLine(campaign),
    `${label('In full:')}${inFull(campaign, results)} --verbose`,
  ];
  const room = screenLines - otherLines - summary.length;
  return [
    ...scenarios.flatMap((tally) => formatFailures(tally, room, style)),
    ...scenarios.flatMap((tally) => formatWarnings(tally, style)),
    ...formatTroubles(campaign, style, traces),
    ...formatLostRepros(campaign),
    ...summary,
  ];
}
