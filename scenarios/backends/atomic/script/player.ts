/** Sends request templates in the simulation, as the script of `show --emit script` will to real servers. */
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { crash } from '../../../../sim/faults/nemesis/crashes.ts';
import { RESTART_MS } from '../plan/task.ts';
import type { Case } from '../plan/trial.ts';
import type { Script } from '../world/harness.ts';
import type { Bench } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { Obstacle, restore, waitOrThrow } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import { waitForPrograms, waitForStart } from '../world/walk.ts';
import { NO_RESPONSE, type Exchange, type Exchanges, type HttpCall } from './exchanges.ts';
import type { Template } from './templates.ts';
import { fill, valuesAt, type Response, type Values } from './parts/values.mjs';

export interface Played {
  readonly response: Response;
  readonly steps: readonly Step[];
}

/** Rate limits mostly end after a minute, and those of logins after some minutes. */
const PAUSES_US = [61_000_000, 901_000_000];
/** Programs may keep ids in memory. So sequences begin at one of this many numbers, in turn. */
const SEQUENCE_STARTS = 20;

export class Player {
  readonly bench: Bench;
  readonly exchanges: Exchanges;
  /** False: a 429 only comes from the many requests of the rehearsal, so it waits and tries again. */
  expectsLimit = true;
  readonly #case: Case;
  /** The latest response to each template, by its source. */
  readonly #responses = new Map<Exchange, Response>();
  #runs = 0;

  constructor(bench: Bench, exchanges: Exchanges, given: Case) {
    this.bench = bench;
    this.exchanges = exchanges;
    this.#case = given;
  }

  /** @throws Obstacle */
  *save(): Script<SavedData> {
    const { harness } = this.bench;
    yield* waitOrThrow(harness, () => harness.data.obstacle());
    return harness.data.save();
  }

  /**
   * The next requests get other names, ids and times.
   * @param data to put back first
   * @throws Obstacle
   */
  *beginRun(data: SavedData | null): Script {
    const { harness } = this.bench;
    this.#runs += 1;
    yield* harness.sleep(1_100_000);
    if (data === null) return;
    yield* restore(harness, data);
    harness.data.moveSequences(this.#case, false, (this.#runs % SEQUENCE_STARTS) / SEQUENCE_STARTS);
  }

  valuesOf(templates: readonly Template[]): Values {
    const entries = templates.flatMap(({ live, variables }) => [
      ...variables.map(({ name, value }) => [name, value] as const),
      ...live.map(({ name, giver, place }) => {
        const [value = ''] = foundAt(this.#responses.get(giver) ?? NO_RESPONSE, place) ?? [];
        return [name, value] as const;
      }),
    ]);
    const tag = String(4_100_017 + 7_919 * this.#runs);
    return { secret: 'Aa1-5e0c9b7d21f4', ...Object.fromEntries(entries), new: tag };
  }

  requestOf(template: Template): HttpCall {
    const { source, texts, headerNames, encoding } = template;
    const values = this.valuesOf([template]);
    const [target = '', body = '', ...filled] = texts.map((text) => fill(text, values));
    const { http } = source.request;
    const headers = [
      ...http.headers.filter(([name]) => name === 'host'),
      ...headerNames.map((name, i) => [name, filled[i] ?? ''] as const),
    ];
    const bytes = Buffer.from(body, encoding).toString('latin1');
    return { ...source.request, http: { ...http, target, headers, body: bytes } };
  }

  /** The responses since the last call. @throws Obstacle if a program hangs */
  takeResponses(): readonly Response[] {
    const responses = this.exchanges.takeResent();
    if (responses.includes(NO_RESPONSE)) throw new Obstacle('a request got no response');
    return responses;
  }

  *restartPrograms(): Script {
    const { harness } = this.bench;
    const listening = new Set<number>();
    yield* waitForPrograms(harness, listening);
    const programs = harness.hosts.services
      .flatMap(({ hosts }) => hosts)
      .filter((host) => harness.hosts.isProgram(host));
    const end = harness.steering.inject(crash, programs, null);
    yield* harness.sleep(RESTART_MS * 1_000);
    end();
    yield* waitForPrograms(harness, listening);
    yield* waitForStart(harness);
  }

  /** Waits for its jobs, too. @throws Obstacle */
  *send(template: Template): Script<Played> {
    const { harness, roles } = this.bench;
    for (let attempt = 0; ; attempt += 1) {
      this.exchanges.takeResent();
      const run = yield* sendAlone(harness, roles, this.requestOf(template), this.#case.quietUs);
      const [response = NO_RESPONSE] = this.takeResponses();
      const pauseUs = PAUSES_US[attempt];
      this.#responses.set(template.source, response);
      if (response.status !== '429' || this.expectsLimit || pauseUs === undefined)
        return { response, steps: run.steps.filter(({ owner }) => owner !== 'stray') };
      yield* harness.sleep(pauseUs);
    }
  }
}

/** Null: the body is no JSON, although it begins so. */
export function foundAt(...args: Parameters<typeof valuesAt>): readonly string[] | null {
  try {
    return valuesAt(...args);
  } catch {
    return null;
  }
}
