/** The findings of a campaign, one line each. */
import { LOST_FOLDER } from '../../../properties/data/lost-folder.ts';
import { callersOf, findingsOf, type ListedFinding } from '../../result/findings.ts';
import { harmOf, type Harm } from '../../result/harm.ts';
import { formatPlace, placesOf, type RunWithTimeline } from '../../result/places.ts';
import type { CampaignTally, UnseenFinding } from '../../result/tally.ts';
import { KEEPS_NEW_NAMES } from '../../migrations/default-disk.ts';
import { counted, exact } from '../../words/figures.ts';
import { routeShortener } from '../../words/short-routes.ts';
import type { Style } from '../../words/style.ts';
import { oneLine } from '../../words/visible-text.ts';
import { wholeParagraph } from './width.ts';
import { treatmentOf } from '../../layer.ts';
import { breachOf } from '../../../properties/finding.ts';
import { paddedCells } from '../../../core/text/table.ts';

type Placed = Pick<ListedFinding, 'finding' | 'places'> & Partial<RunWithTimeline>;

const lineMax = 120;
const placeMax = 44;
/** The labels of the other kinds of harm explain themselves. */
const legends: readonly (readonly [Harm, string])[] = [
  ['data', 'a correctness bug, such as a wrong response, or wrong or lost data'],
  ['defence', 'a safeguard is missing, such as a timeout or a graceful shutdown'],
];

/** A line that is printed during the campaign has no heading that explains a bare label. */
const harmWords: { readonly [H in Harm]: string } = {
  data: 'a correctness bug',
  crash: 'a crash',
  hang: 'a hang',
  error: 'an error',
  leak: 'a leak',
  defence: 'a missing safeguard',
};

/** By rule: what the second place of a finding is. */
const secondPlaceWords = new Map([
  ['server-error', 'called at'],
  ['never-ends', 'its last step is at'],
]);

const unseenWords: { readonly [S in UnseenFinding['state']]: string } = {
  gone: 'Gone: the repro passes now, also with other timings. `npx stormglass accept` removes these from the known findings.',
  'still-fails': 'Not seen in this run, but the repro still fails, perhaps with another timing:',
  'not-seen':
    'Not seen in this run. If you have fixed one of these, delete its entry from the known findings:',
};

/** With an empty line at its end. */
export function formatFindingList(campaign: CampaignTally, style: Style): string[] {
  const all = findingsOf(campaign);
  if (all.length === 0) return [];
  const places = all.map((one) => placeOf({ ...one, ...(one.status !== 'warning' && one.kind.example) }));
  const messages = all.map(({ finding }) =>
    oneLine(treatmentOf(finding).shortMessage ?? finding.message, 10 * lineMax),
  );
  const shortened = routeShortener(messages);
  const heads = paddedCells(
    all.map((one, i) => [String(one.number), wordOf(one).padEnd('warning'.length), places[i]!]),
    { right: [0] },
  );
  const indent = String(all.length).length + 13;
  const lines = all.flatMap((one, i) => {
    const head = `${heads[i]!.join('  ')}  `;
    const line = head + shortened(messages[i]!, lineMax - head.length - 2);
    const more = remarksOn(one, places.indexOf(places[i]!) !== places.lastIndexOf(places[i]!)).map(
      (text) => ' '.repeat(indent) + oneLine(text, lineMax - indent),
    );
    if (one.status === 'known') return [style.faint(`· ${line}`)];
    return [`${one.status === 'new' ? style.bad('✗') : style.warn('?')} ${line}`, ...more];
  });
  return [
    `${style.strong(countsOf(all))}${all.length === 1 ? '' : ', sorted by kind of harm'}. To see one in full: npx stormglass show N`,
    ...lines,
    ...legends
      .filter(([harm]) => all.some((one) => wordOf(one) === harm))
      .map(([harm, meaning]) => style.faint(`(${harm}: ${meaning})`)),
    '',
  ];
}

/** The line of a finding while the campaign goes on. It has no number yet. */
export function formatNewFinding(found: Placed, style: Style): string {
  const { finding } = found;
  // The report follows with the same headline, only with the smaller numbers of the shrunk run.
  if (breachOf(finding) !== undefined)
    return `${style.bad('✗')} Found ${harmWords[harmOf(finding)]}: a replica broke a rule of Raft, and ${finding.property} failed.`;
  const head = `Found ${harmWords[harmOf(finding)]} (${placeOf(found)}): `;
  // Routes with long paths differ only at their ends, so the message keeps its length.
  return `${style.bad('✗')} ${head}${oneLine(finding.message, 2 * lineMax)}`;
}

/** The same for a protocol, whose finding has no line of code. */
export function formatFoundIn(
  scenario: string,
  seed: number,
  finding: Placed['finding'],
  style: Style,
): string {
  return `  ${style.bad('✗')} ${scenario}, seed ${seed}, violates ${finding.property}: ${oneLine(finding.message, lineMax)}`;
}

/** The known findings that no run has shown, with an empty line at the end. */
export function formatUnseen({ unseen = [] }: CampaignTally, style: Style): string[] {
  return Object.entries(unseenWords).flatMap(([state, heading]) => {
    const mark = state === 'gone' ? style.good('✓') : '·';
    const own = unseen.filter((one) => one.state === state);
    const lines = own.map(
      ({ place, check, message }) => `${mark} ${oneLine(`${place || check}: ${message}`, lineMax - 2)}`,
    );
    const mayBeNoFix = state === 'not-seen' && own.some(({ check }) => check === LOST_FOLDER);
    const why = mayBeNoFix ? wholeParagraph('  ', KEEPS_NEW_NAMES) : [];
    return lines.length === 0 ? [] : [heading, ...lines, ...why, ''];
  });
}

/** @param sharesPlace another entry has the same line, as for two callers of one helper */
function remarksOn(listed: ListedFinding, sharesPlace: boolean): readonly string[] {
  if (listed.status === 'warning') return [];
  const callers = callersOf(listed);
  const words = secondPlaceWords.get(listed.finding.rule ?? '');
  const second = sharesPlace ? listed.places[1] : undefined;
  return [
    ...(words === undefined || second === undefined ? [] : [`${words} ${formatPlace(second)}`]),
    ...(callers.length < 2 ? [] : [`reached by ${callers.join(', ')}`]),
  ];
}

function countsOf(all: readonly ListedFinding[]): string {
  const [fresh, warnings, known] = ['new', 'warning', 'known'].map(
    (status) => all.filter((one) => one.status === status).length,
  ) as [number, number, number];
  return [
    ...(fresh > 0 ? [counted(fresh, known > 0 ? 'new finding' : 'finding')] : []),
    ...(warnings > 0 ? [counted(warnings, 'warning')] : []),
    ...(known > 0 ? [`${exact(known)} known`] : []),
  ].join(', ');
}

function wordOf({ status, harm }: ListedFinding): string {
  return status === 'new' ? harm : status;
}

/** An application that is a package has no line of the user. A long path keeps its end. */
function placeOf(found: Placed): string {
  const [first] = found.places;
  const place = oneLine(
    first === undefined
      ? (placesOf({ servers: 0, ...found })[0] ?? found.finding.property)
      : formatPlace(first),
    1_000,
  );
  return place.length <= placeMax ? place : `…${place.slice(1 - placeMax)}`;
}
