/** `replay --allow-known`: a replay fails only for new findings, as `run` does. */
import type { Finding } from '../../../properties/finding.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { columns, wrap } from '../../../reports/words/figures.ts';
import { describeSources } from '../../engine/campaign/describe-sources.ts';
import { replayRun, type Replayed, type ReplayOptions } from '../../engine/campaign/replay-run.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { Known } from '../../engine/findings/covers.ts';
import { knownFile } from '../../engine/project/known-names.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { sourceOf, type ScenarioDescription } from '../../engine/project/scenario-ref.ts';
import { reproWithSeed } from '../../engine/replay/with-seed.ts';
import { withoutNewsOfKnown } from '../../engine/run/headline-first.ts';
import {
  isSameViolation,
  recordedSought,
  soughtOf,
  type FoundViolation,
} from '../../engine/run/same-violation.ts';
import { coversOfKnown, readKnown, warningAbout } from './known.ts';

type Subject = Pick<ReplayOptions, 'ref' | 'watchdogMs'>;

interface Checked {
  readonly finding: Finding;
  /** All that name or match it. */
  readonly fingerprints: readonly string[];
  readonly isKnown: boolean;
}

export class KnownInReplay {
  readonly #accepted: ReadonlySet<string>;
  /** About the entries that may have missed their findings. */
  readonly #warnings: readonly string[];
  readonly #outlet: Outlet;
  #allowed: readonly Checked[] = [];
  #described: Promise<readonly ScenarioDescription[]> | undefined;

  private constructor(known: readonly Known[], outlet: Outlet) {
    this.#accepted = new Set(known.flatMap(({ covers }) => covers));
    this.#warnings = known.flatMap(warningAbout);
    this.#outlet = outlet;
  }

  /** Without a file, nothing is known. @throws InputError BAD_KNOWN_FINDINGS */
  static async read(outlet: Outlet, watchdogMs: number): Promise<KnownInReplay> {
    const known = await coversOfKnown(await readKnown(), { watchdogMs }, outlet);
    return new KnownInReplay(known, outlet);
  }

  /** Says whether the findings of a replay are known. Takes and returns its exit code. */
  async check(replayed: Replayed, what: ReplayOptions, code: number): Promise<number> {
    if (code !== exitCodes.violated) return code;
    const checked = await this.#checked(replayed, what);
    const fresh = checked.find(({ isKnown }) => !isKnown);
    if (fresh !== undefined) {
      const why = this.#accepted.size === 0 ? 'no finding has been accepted' : 'it is not';
      this.#say(
        `New: the finding of ${fresh.finding.property} fails the replay, because ${why} in ${knownFile}.`,
      );
      this.#outlet.say(this.#warnings);
      return code;
    }
    this.#allowed = checked;
    const mayHaveMore = what.repro === null || replayed.result.wentPast !== undefined;
    const more = mayHaveMore ? ' The seed may have other findings, which only run lists.' : '';
    this.#say(`Known: this replay fails only with what is in ${knownFile}.${more}`);
    return exitCodes.held;
  }

  /** Whether the replay has shown this violation as a known one. If not, another may have hidden it. */
  hasAllowed(violation: FoundViolation): boolean {
    const { id } = violation;
    return this.#allowed.some(
      ({ finding, fingerprints }) =>
        isSameViolation(soughtOf(finding), recordedSought(violation)) &&
        (id === undefined || fingerprints.includes(id)),
    );
  }

  /**
   * Replays the repro with each seed, because a fingerprint may need the timeline.
   * @param seeds with these, the repro has failed
   * @returns null if none has a new finding
   */
  async firstNewSeed(
    seeds: readonly number[],
    { repro, ...subject }: Subject & { readonly repro: Repro },
    stop: AbortSignal,
  ): Promise<number | null> {
    for (const seed of seeds) {
      if (this.#accepted.size === 0 || stop.aborted) return seed;
      const what = { ...subject, seed, repro: reproWithSeed(repro, seed), isOtherSeed: true };
      const checked = await this.#checked(await replayRun(what, acquireWorker), subject);
      // A failure that does not come again cannot be called known.
      if (checked.length === 0 || checked.some(({ isKnown }) => !isKnown)) return seed;
    }
    if (seeds.length > 0) this.#say(`Known: these runs fail only with what is in ${knownFile}.`);
    return null;
  }

  async #checked(replayed: Replayed, { ref, watchdogMs }: Subject): Promise<readonly Checked[]> {
    this.#described ??= describeSources([sourceOf(ref)], acquireWorker, watchdogMs);
    const scenario = (await this.#described).find(({ name }) => name === ref.name);
    const { identityIn } = await import('../../engine/findings/known.ts');
    const all = replayed.result.findings.map((finding) => {
      const { matches, fingerprints } = identityIn(
        replayed,
        finding,
        scenario ?? { name: ref.name, traits: {} },
      );
      const isKnown = matches.some((one) => this.#accepted.has(one));
      return { finding, fingerprints: [...fingerprints, ...matches], isKnown };
    });
    const known = all.filter(({ isKnown }) => isKnown).map(({ finding }) => finding);
    const counting = withoutNewsOfKnown(replayed.result.findings, (finding) => known.includes(finding));
    return all.filter(({ finding }) => counting.includes(finding));
  }

  #say(text: string): void {
    this.#outlet.say(['', ...wrap(text, columns)]);
  }
}
