/** `stormglass show`: prints a finding of the last run in full, or opens its page. */
import { spawn } from 'node:child_process';
import { join, resolve } from 'node:path';
import { wayLines } from '../../../properties/data/mistake.ts';
import { causeOf, type ListedFailure, type ListedFinding } from '../../../reports/result/findings.ts';
import { mistakeOf, placesOf } from '../../../reports/result/places.ts';
import { shownRun } from '../../../reports/result/tally.ts';
import { formatCodeFrame } from '../../../reports/terminal/short/code-frame.ts';
import { formatFindingList, formatUnseen } from '../../../reports/terminal/short/finding-list.ts';
import { formatCode } from '../../../reports/terminal/short/short-failure.ts';
import { formatWarningKind } from '../../../reports/terminal/warnings.ts';
import { formatKind } from '../../../reports/terminal/why.ts';
import { shellWord } from '../../../reports/words/commands.ts';
import { hanging, label } from '../../../reports/words/figures.ts';
import type { Style } from '../../../reports/words/style.ts';
import { noteSecretFile } from '../../engine/secrets/sources.ts';
import { openLastRun } from '../../engine/findings/last-run.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { Outlet, standardOut } from '../../engine/output/outlet.ts';
import { loadConfig } from '../../engine/project/config.ts';
import { SourceFiles } from '../../engine/sources/source-files.ts';
import type { ArgumentsOf } from '../commands.ts';
import { findingNumbered } from './numbers.ts';
import { adviceOn } from '../../../reports/layer.ts';
import { partOf } from '../parts.ts';

const codeLinesMax = 16;
const openers: { readonly [P in NodeJS.Platform]?: string } = { darwin: 'open', win32: 'explorer.exe' };

export async function show(args: ArgumentsOf<'show'>): Promise<number> {
  const loaded = await loadConfig(process.cwd());
  const { config } = loaded;
  const out = args.out ?? config.out ?? standardOut;
  const campaign = await openLastRun(out);
  const outlet = new Outlet(args.color, false);
  if (args.number === undefined && !args.open && !args['try-fixes'] && args.emit === undefined) {
    outlet.say([...formatFindingList(campaign, outlet.style), ...formatUnseen(campaign, outlet.style)]);
    return 0;
  }
  const listed = findingNumbered(campaign, args.number ?? '1');
  if (args.emit !== undefined)
    return (await partOf('show --emit'))(listed, args.emit, { out, config: loaded }, outlet);
  if (args.open) return openPage(listed, join(out, `finding-${listed.number}.html`), args);
  const { style } = outlet;
  for (const file of listed.scenario.envFiles ?? []) noteSecretFile(file);
  const sources = new SourceFiles(listed.scenario.folders?.map((folder) => resolve(folder)));
  if (args['try-fixes']) return (await partOf('show --try-fixes'))(campaign, listed, out, config, outlet);
  if (listed.status !== 'warning') outlet.say(formatInFull(listed, sources, style));
  else {
    const code = formatCodeFrame(placesOf(listed.warning), sources, codeLinesMax, style);
    outlet.say(formatWarningKind(listed.warning, listed.scenario, style, code));
  }
  return 0;
}

function formatInFull(listed: ListedFailure, sources: SourceFiles, style: Style): string[] {
  const { kind, kinds, scenario } = listed;
  const { repro, finding } = shownRun(kind);
  const mayShrink =
    causeOf(listed) === null && kind.smallest?.explanation === undefined && finding.subject === undefined;
  return [
    ...formatKind(
      kind,
      scenario.seeds,
      style,
      undefined,
      formatCode(shownRun(kind), sources, codeLinesMax, style),
    ),
    ...(mayShrink && repro !== null
      ? [`${label('Find cause:')}npx stormglass shrink ${shellWord(repro)}`]
      : []),
    ...(finding.rule === 'race' && repro !== null
      ? [
          `${label('Script:')}npx stormglass show ${listed.number} --emit script=race.mjs`,
          `${label('')}(writes a script that reproduces the race on real servers)`,
        ]
      : []),
    ...adviceOn(finding, listed.number, style).flatMap((line, i) => (i === 0 ? ['', line] : line)),
    ...kinds
      .slice(1)
      .flatMap(({ property, example }) => [
        '',
        ...hanging(label('same bug'), `${property}: ${example.finding.message}`),
        ...wayLines(mistakeOf(example)?.way ?? []).flatMap((line) => hanging(label(''), line)),
      ]),
  ];
}

async function openPage(
  listed: ListedFinding,
  page: string,
  { color }: ArgumentsOf<'show'>,
): Promise<number> {
  const what =
    listed.status === 'warning' ? null : (shownRun(listed.kind).repro ?? listed.kind.example.repro);
  if (what === null)
    throw new InputError(
      'PAGE_NOT_MADE',
      `finding ${listed.number} has no repro, from which a page is made.`,
      [`try: npx stormglass show ${listed.number}`],
    );
  const { writePageOfRepro } = await import('../replay/replay.ts');
  const code = await writePageOfRepro(what, page, new Outlet(color, false));
  if (code !== 0) return code;
  const opener = spawn(openers[process.platform] ?? 'xdg-open', [resolve(page)], {
    stdio: 'ignore',
    detached: true,
  });
  // A machine without a desktop has no such program. The path of the page was printed.
  opener.on('error', () => {}).unref();
  return 0;
}
