/** The protocol of a built-in server: how to recognise it, and what its requests and responses mean. */
import type { AnswerFacts, RequestFacts, ResultFacts } from '../../../core/observe-requests.ts';

export interface DescribedRequest {
  /** For people: `SET lock:7 taken NX`. */
  readonly text: string;
  /** The values of parameters, which stand in the text as `$1`, `$2` … */
  readonly values?: readonly string[];
  /** The request only prepares a statement, which another request will run. */
  readonly isPreparation?: boolean;
  readonly facts: RequestFacts;
}

/**
 * @template Request what the server's program has parsed, and gives to `Tracer.take`. It is plain data,
 *   because that program is bundled apart, and has other copies of all classes
 */
export interface Protocol<Request = unknown> {
  /** Whether a connection that begins with these bytes speaks it. */
  recognises(first: Uint8Array): boolean;
  /**
   * Puts a chunk of any connection into words, for traces.
   * @returns null if the chunk does not begin with a message of this protocol
   */
  format(data: Uint8Array, isClient: boolean): string | null;
  /**
   * Only for a protocol whose drivers exchange messages that the server reports to no tracer, such as a
   * handshake: puts a chunk into words for timelines. Empty: the chunk says nothing.
   */
  formatUnreported?(data: Uint8Array, isClient: boolean): string;
  describe(request: Request): DescribedRequest;
  /** Needed if requests are of the kind `statement`. @param done @param touched as in `statementRan` */
  describeResult?(request: Request, done: string, touched: number | undefined): ResultFacts;
  /** Default: the response is an error if its text begins with `error `, and has no other facts. */
  describeAnswer?(request: Request, text: string): AnswerFacts;
  /** Matches the lines of its drivers that set timers to watch the server. Timelines leave those out. */
  readonly monitorLines?: RegExp;
}

export interface NamedProtocol {
  readonly name: string;
  readonly protocol: Protocol;
}

const ERROR = 'error ';

/** The facts of a response whose text is `error MESSAGE` for an error. */
export function plainAnswer(text: string): AnswerFacts {
  return text.startsWith(ERROR) ? { error: text.slice(ERROR.length) } : {};
}
