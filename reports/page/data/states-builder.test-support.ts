/** Builds records and pages of a user's protocol for tests. */
import { isDeepStrictEqual } from 'node:util';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { RecordBuilder, type StepSpec } from '../../../properties/run/run-record.test-support.ts';
import type { RecordedState } from '../../../properties/run/states.ts';
import type { Timeline } from '../../timeline/step.ts';
import { lanesPage } from '../lanes/lanes-page.test-support.ts';
import type { RunPage } from '../run-page.ts';
import { runPageOf } from './run-page-of.ts';

export class StatesBuilder extends RecordBuilder {
  readonly #states: RecordedState[] = [];

  /** Adds a step after which `describe()` returns this. @returns its index */
  state(host: number, described: Readonly<Record<string, unknown>>, spec: StepSpec = {}): number {
    const step = this.step(host, spec);
    const last = this.#states.findLast((state) => state.host === host)?.fields ?? {};
    // As in a real record, a field that has not changed is the same object as before.
    const fields = Object.entries(described).map(
      ([name, value]) => [name, isDeepStrictEqual(value, last[name]) ? last[name] : value] as const,
    );
    this.#states.push({ step, host, boot: 1, fields: Object.fromEntries(fields) });
    return step;
  }

  override record(): RunRecord {
    return { ...super.record(), ...(this.#states.length > 0 && { states: this.#states }) };
  }

  page(timeline: Timeline = []): RunPage {
    const record = this.record();
    const { about } = lanesPage({ servers: record.servers, hosts: record.hosts, events: [] });
    return runPageOf({
      record,
      about,
      timeline,
      finding: null,
      rule: null,
      linearizability: null,
      whatIf: null,
    });
  }
}
