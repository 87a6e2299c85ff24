/**
 * A stub for an external HTTP service, such as a payment provider. A script defines its answers, and the seed
 * draws its errors and delays.
 */
import { inspect } from 'node:util';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import type { Range } from '../../engine/author/scenario.ts';
import { waitingTime } from '../../engine/author/workload.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { fileOfCaller } from '../../engine/input/caller-folder.ts';
import type { Service } from '../services/services.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

export type { Answers, StubAnswer, StubRequest } from '../../../sim/programs/servers/stub/routes.ts';

const stubOptions = {
  /** Time for a response in ms (default 5–100). */
  latencyMs: optional<Range>(waitingTime),
  /** Share of requests that get status 503 and are not executed (default 0.02). */
  errors: optional<number>(checkShare),
  /** Share of requests that are executed, but whose connection breaks before the response (default 0.02). */
  lostAnswers: optional<number>(checkShare),
  /**
   * Share of requests that are executed, but answered so late that most clients have given up (default 0.02).
   */
  lateAnswers: optional<number>(checkShare),
  /** Delay of late responses in ms (default 5,000–60,000). */
  lateMs: optional<Range>(waitingTime),
  /**
   * The POSTs that only read, such as `'POST /quotes/:id'`; `'*'` stands for all. Other POSTs count
   * as writes. A request of GraphQL says itself whether it writes.
   */
  reads: optional<readonly string[]>(checkReads),
};

/** Options of `stub()`. */
export interface StubOptions extends OptionsOf<typeof stubOptions> {}

/**
 * An HTTP service on port 80 with scripted responses:
 * `services({ bank: stub('./bank.ts'), shop: './shop.ts' })`, where `bank.ts` has
 * `export default { 'POST /charges': ({ body }) => ({ charged: body.amount }) }`. `/-/requests` lists the
 * requests that it executed.
 * @param answers the module, relative to the file that calls `stub()`
 * @throws ScenarioError if it is missing, or if an option is wrong
 */
export function stub(answers: string, options: StubOptions = {}): Service {
  const checked = checkOptions('stub()', options, stubOptions);
  if (typeof answers !== 'string')
    throw new ScenarioError(
      'stub() takes the path of a module.',
      `Put the responses into a file, as its default export, and write stub('./bank.ts').`,
    );
  const file = fileOfCaller(stub, answers);
  const { latencyMs = [5, 100], lateMs = [5_000, 60_000], reads } = checked;
  const { errors = 0.02, lostAnswers = 0.02, lateAnswers = 0.02 } = checked;
  const shares = { errors, lostAnswers, lateAnswers };
  const settings = { latencyMs: pair(latencyMs), lateMs: pair(lateMs), ...shares, reads };
  return { run: serverProgram('stub'), env: { STUB: JSON.stringify(settings), STUB_ANSWERS: file } };
}

function pair(range: Range): readonly [number, number] {
  return typeof range === 'number' ? [range, range] : [range[0], range[1]];
}

function checkShare(share: number, name: string): void {
  if (typeof share === 'number' && share >= 0 && share <= 1) return;
  throw new ScenarioError(
    `${name} of stub() must be a number from 0 to 1; got ${share}.`,
    `Write ${name}: 0.05.`,
  );
}

function checkReads(reads: readonly string[]): void {
  const isPost = (route: unknown): boolean => typeof route === 'string' && /^(\*|POST \/\S*)$/.test(route);
  if (!(Array.isArray(reads) && reads.every(isPost)))
    throw new ScenarioError(
      `reads of stub() takes a list of routes with the method POST; got ${inspect(reads)}.`,
      "Write reads: ['POST /search'].",
    );
}
