/**
 * Writes the reports of `run` and `report` for each `--reporter`.
 *
 * | reporter   | for                                    | where                          |
 * | ---------- | -------------------------------------- | ------------------------------ |
 * | `terminal` | people                                 | standard output                |
 * | `junit`    | Jenkins, GitLab, most CI services      | `junit.xml` in `--out`         |
 * | `markdown` | job summaries, merge requests          | `summary.md` in `--out`        |
 * | `html`     | people: what failed, and why           | `report.html`, `runs/` in `--out` |
 * | `github`   | annotations in the code                | standard output, as commands   |
 * | `sarif`    | code scanning in pull requests         | `findings.sarif` in `--out`    |
 *
 * The result document is written to the same folder: `result.json` (`result-1of4.json` for a shard,
 * `merged.json` for merged shards), also if only `--out` is given.
 */
import { dirname, join } from 'node:path';
import { formatAnnotations } from '../../../reports/ci/annotations.ts';
import { toRunDocument } from '../../../reports/result/json.ts';
import { formatJunit } from '../../../reports/ci/junit.ts';
import { formatMarkdown } from '../../../reports/ci/markdown.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { formatBadInput } from '../../../reports/terminal/bad-input.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { verdictOf } from '../../../reports/result/verdict.ts';
import { plainJson, visible } from '../../../reports/words/visible-text.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { InputError } from '../input/input-error.ts';
import { reportName } from '../page/page-names.ts';
import type { LinkedPage, MissingPage, RunPages } from '../page/run-pages.ts';
import { campaignPageText } from '../page/campaign-page.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { writeWhole } from '../input/whole-file.ts';
import { inRepository, openCheckout } from './checkout.ts';
import { Outlet, sayProblem } from './outlet.ts';
import { formatSarif } from '../../../reports/ci/sarif.ts';
import { markFinished } from './unfinished.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';

/** All reporters, by the names for `--reporter`. */
export const reporterNames = ['terminal', 'junit', 'markdown', 'html', 'github', 'sarif'] as const;

export type Reporter = (typeof reporterNames)[number];

const notWritten = 2;
/** Most missing pages that are listed one by one. */
const missingListedMax = 5;

export interface ReportPlan {
  readonly reporters: ReadonlySet<Reporter>;
  readonly out: string;
  readonly files: boolean;
  readonly resultName: string;
  /** Standard output is reserved for one JSON document. */
  readonly json: boolean;
  readonly color: boolean | undefined;
}

/** Parses `--reporter terminal,junit`; the default is `terminal`. @throws InputError BAD_REPORTER */
export function reportersOf(text: string | undefined): ReadonlySet<Reporter> {
  const words = (text ?? 'terminal').split(',').map((word) => word.trim());
  for (const word of words) {
    if (reporterNames.some((name) => name === word)) continue;
    const [near] = nearest(word, reporterNames, 1);
    throw new InputError(
      'BAD_REPORTER',
      `--reporter takes ${reporterNames.join(', ')}, separated by commas; got "${word}".`,
      [`try: … --reporter ${near ?? 'terminal,junit'}`],
    );
  }
  return new Set(words as Reporter[]);
}

/** Whether the reporters or an explicit `--out` need files. */
export function asksForFiles(reporters: ReadonlySet<Reporter>, out: string | undefined): boolean {
  return (
    out !== undefined || (['junit', 'markdown', 'html', 'sarif'] as const).some((name) => reporters.has(name))
  );
}

/** The outlet for text; silent if the terminal reporter is not requested. */
export function wordsOutlet({
  reporters,
  json,
  color,
}: Pick<ReportPlan, 'reporters' | 'json' | 'color'>): Outlet {
  return new Outlet(color, json, !reporters.has('terminal'));
}

/**
 * Writes the files, then prints annotations and the JSON document. If a file cannot be written, the error
 * goes to standard error, the old file stays, and the other files are still written.
 * @param makePages makes or finds the pages of runs; called for the `html` reporter after all quick files are
 *   written
 * @returns the exit code of the verdict; 2 if everything held but a file could not be written; 130 if making
 *   pages was interrupted. Then the old page of the campaign stays
 */
export async function report(
  tally: CampaignTally,
  plan: ReportPlan,
  makePages: () => Promise<RunPages> | RunPages,
): Promise<number> {
  const document = toRunDocument(tally);
  const outlet = new Outlet(plan.color, plan.json);
  const written: (string | null)[] = [];
  if (plan.files) {
    written.push(write(plan, plan.resultName, `${plainJson(document, 1)}\n`));
    if (plan.reporters.has('junit')) written.push(write(plan, 'junit.xml', formatJunit(tally, inRepository)));
    if (plan.reporters.has('markdown'))
      written.push(write(plan, 'summary.md', formatMarkdown(tally, inRepository)));
    if (plan.reporters.has('sarif'))
      written.push(write(plan, 'findings.sarif', formatSarif(tally, openCheckout())));
  }
  if (written[0] !== null) markFinished(plan);
  const made = plan.reporters.has('html') ? makePages() : null;
  // Await only a promise: while the process exits, asynchronous code no longer runs.
  const pages = made instanceof Promise ? await made : made;
  if (pages !== null) {
    warnOfMissing(plan, pages.missing);
    if (!pages.interrupted) written.push(write(plan, reportName, campaignPageText(tally, pages)));
  }
  const paths = written.filter((path) => path !== null);
  if (plan.json) outlet.document(document);
  const forPeople = plan.reporters.has('terminal');
  // Also printed without the terminal reporter, so that the log of a failed job says where the reports are.
  // Annotations are printed alone.
  if (paths.length > 0 && (forPeople || !plan.reporters.has('github')))
    outlet.say([...(forPeople ? [''] : []), `Written: ${paths.join(', ')}${formatLinked(plan, pages)}`]);
  if (plan.reporters.has('github')) outlet.command(formatAnnotations(tally, inRepository));
  const code = exitCodes[pages?.interrupted === true ? 'interrupted' : verdictOf(tally)];
  return code === 0 && paths.length < written.length ? notWritten : code;
}

/** Text that says how many pages of runs the page links to. */
function formatLinked({ out }: ReportPlan, pages: RunPages | null): string {
  const links = pages?.links ?? [];
  const [one] = links;
  if (one === undefined) return '';
  return links.length === 1
    ? `, ${slashed(join(out, one.href))}`
    : `, ${links.length} pages of runs in ${folderOf(out, links)}`;
}

function folderOf(out: string, links: readonly LinkedPage[]): string {
  return [...new Set(links.map(({ href }) => slashed(dirname(join(out, href)))))].join(', ');
}

function warnOfMissing({ color }: ReportPlan, missing: readonly MissingPage[]): void {
  if (missing.length === 0) return;
  const outlet = new Outlet(color, true);
  const shown = missing.slice(0, missingListedMax).map(({ scenario, seed, property, problem }) =>
    formatBadInput(
      {
        code: 'PAGE_NOT_MADE',
        message: visible(
          `the page of ${property} in ${scenario}, seed ${seed}: ${problem.replace(/\.$/, '')}.`,
        ),
        next: [],
      },
      outlet.style,
    ),
  );
  const rest = missing.length - missingListedMax;
  outlet.say([...shown.flat(), ...(rest > 0 ? [`  … and ${rest} more pages`] : [])]);
}

function write({ out, color }: ReportPlan, name: string, text: string): string | null {
  try {
    return writeWhole(out, name, text);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { problem } = error;
    const reported = { ...problem, message: `${name} was not written: ${problem.message}` };
    // Always on standard error, because the report continues on standard output.
    sayProblem(reported, color);
    return null;
  }
}

/** Counts which lines of code a campaign runs. */
export interface Coverage {
  /** Gives the workers for the campaign. Only their seeds count. */
  readonly acquire: AcquireWorker;
  /** Call it right after the campaign. It then releases the workers, as the campaign would have. */
  collect(stop: AbortSignal): Promise<void>;
  /** Writes the files and prints the summary. Resolves to false if they could not be written. */
  report(plan: ReportPlan): Promise<boolean>;
}
