/** Reads what `converges()` has counted: runs in which no edit arrived, and edits that a crash took away. */
import { sum } from 'd3-array';
import { SYNC_SECTION, syncCounts } from '../../../properties/programs/data/sync-notes.ts';
import { counted, exact } from '../../words/figures.ts';
import type { Counters } from '../../result/counts/counters.ts';

type Runs = { readonly counters?: Counters | undefined };

function countOf(name: keyof typeof syncCounts, { counters }: Runs): number {
  return counters?.[SYNC_SECTION]?.[syncCounts[name]] ?? 0;
}

/** The runs that had edits, and have shown none of them on another replica. */
export function isolatedRunsIn(counters: Counters | undefined): number {
  return countOf('isolated', { counters });
}

/** What the summary must say beside the verdict. */
export function syncSentences(runs: Runs): readonly string[] {
  return [isolationWords(runs), whyDurabilityUntried(runs)].filter((one) => one !== null);
}

/** Null: edits have arrived in every run that had some. */
function isolationWords(runs: Runs): string | null {
  const isolated = countOf('isolated', runs);
  if (isolated === 0) return null;
  const sent = countOf('sentInIsolation', runs);
  const traffic =
    sent === 0
      ? 'After its first edit, no replica sent anything over TCP.'
      : `After their first edits, the replicas wrote to a connection ${exact(sent)} times. replay --trace shows whether that had any edit.`;
  return countOf('synchronised', runs) === 0
    ? `No replica ever showed an edit of another one. ${traffic} If your engine expects a browser, give its client browser: true. node_modules/stormglass/docs/protocols/sync.md has other reasons.`
    : `In ${counted(isolated, 'run')}, no replica showed an edit of another one, so convergence was not checked there. ${traffic}`;
}

/** Whether edits have vanished, and the scenario does not say whether they may. */
export function lacksChoiceOfDurability(counters: Counters | undefined): boolean {
  return countOf('unchosen', { counters }) > 0;
}

/** Null: no edit has vanished. */
export function vanishedSentence(all: readonly Runs[]): string | null {
  const vanished = sum(all, (runs) => countOf('vanished', runs));
  return vanished === 0 ? null : `${counted(vanished, 'finished edit')} vanished with a crash of the author.`;
}

/** Null unless the scenario promises `durable`, and no run has put that promise to the test. */
export function whyDurabilityUntried({ counters }: Runs): string | null {
  if (counters?.[SYNC_SECTION]?.[syncCounts.outliving] !== 0) return null;
  return 'durable: true was not checked, because no client crashed after a finished edit. Add the fault clientFaults({ crash: 1 }).';
}
