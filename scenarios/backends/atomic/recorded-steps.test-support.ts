/** The steps of one request, from the notes that its server would make. No program runs. */
import type { KnownObservation, Observation } from '../../../core/observe.ts';
import { StepLog } from '../../../properties/backends/atomic/steps.ts';
import { statingFacts } from '../../../sim/programs/servers/notes.test-support.ts';

const [API, SERVER] = [0, 1];

export class RecordedSteps {
  readonly hosts;
  readonly steps: StepLog;
  readonly #withFacts = statingFacts();
  #requests = 0;

  constructor(service: string, role: 'database' | 'outside') {
    this.hosts = { roleOf: (host: number) => ({ service: host === API ? 'api' : service, role }) };
    this.steps = new StepLog(this.hosts.roleOf);
  }

  /** @param notes what the server notes between the request and its response */
  add(protocol: string, text: string, ...notes: readonly Observation[]): void {
    this.#requests += 1;
    const taken = { kind: 'requestTaken', protocol, text, values: [], cause: 'call 1', from: API, via: 'c1' };
    for (const note of [taken, ...notes, { kind: 'requestAnswered', status: 200 }]) {
      const whole = this.#withFacts({ ...note, request: `r${this.#requests}` } as Observation);
      this.steps.hear(whole as KnownObservation, { node: SERVER, at: this.#requests });
    }
  }
}
