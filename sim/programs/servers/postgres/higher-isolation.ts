/** With overrides: isolates the transactions of one connection better than its program asks for. */
import { errorField, messagesOf, statement } from './protocol.ts';
import type { TracedStatement } from './trace.ts';
import type { ServerOverrides } from '../overrides.ts';

const begins = /^\s*(begin|start\s+transaction)\b/i;
/** After these statements alone, a transaction has not read anything yet, and its level can be set. */
const hasOnlyBegun = /^\s*(begin|start\s+transaction|set\s+transaction)\b[^;]*;?\s*$/i;
const REFUSED = '40001';

export class HigherIsolation {
  readonly #overrides: ServerOverrides;
  readonly #run: (message: Uint8Array) => void;
  /** Whether the open transaction is SERIALIZABLE because of an override. */
  #isRaised = false;

  constructor(overrides: ServerOverrides, run: (message: Uint8Array) => void) {
    this.#overrides = overrides;
    this.#run = run;
  }

  /**
   * Whether a statement begins a transaction that has to wait until others have ended.
   * @param state before it
   */
  beginsAlone(traced: TracedStatement | undefined, state: string): boolean {
    const { oneByOne } = this.#overrides;
    if (oneByOne === undefined || traced === undefined || state !== 'I') return false;
    return oneByOne === 'all' ? begins.test(traced.text) : oneByOne.has(traced.id);
  }

  /** Call it after each statement. @param state of the transaction, as in `ReadyForQuery` */
  ran(traced: TracedStatement | undefined, answer: Uint8Array, state: string): void {
    const { serializable } = this.#overrides;
    if (serializable === undefined || traced === undefined) return;
    if (serializable.begunBy.has(traced.id)) this.#isRaised = true;
    if (!this.#isRaised) return;
    if (errorField(messagesOf(answer), 'C') === REFUSED) serializable.onRefused(traced.id);
    if (state === 'I') this.#isRaised = false;
    else if (state === 'T' && hasOnlyBegun.test(traced.text))
      this.#run(statement('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE'));
  }
}
