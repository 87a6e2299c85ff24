/**
 * Errors while recording a history: wrong use of the recorder, or `TIMED_OUT` for a system that does not
 * response.
 */

/**
 * - `CLIENT_BUSY`: a client got an operation while another one was open
 * - `TIMED_OUT`: a call did not answer within `timeoutMs`
 * - `HISTORY_FULL`: the limit `operationsMax` is reached
 * - `NOT_DATA`: an operation or a response is not plain data
 * - `CLOCK_WENT_BACK`: the clock went back, or did not return a number
 * - `BAD_OPTION`: an option of `recordHistory` is out of bounds
 */
export type RecordingCode =
  | 'CLIENT_BUSY'
  | 'TIMED_OUT'
  | 'HISTORY_FULL'
  | 'NOT_DATA'
  | 'CLOCK_WENT_BACK'
  | 'BAD_OPTION';

/**
 * Thrown, or rejected with, by a recorder and its clients. The message says what happened with which value,
 * and what to do.
 */
export class RecordingError extends Error {
  readonly code: RecordingCode;
  constructor(code: RecordingCode, message: string, next: string, cause?: unknown) {
    super(`${message} ${next}`, cause === undefined ? {} : { cause });
    this.name = 'RecordingError';
    this.code = code;
  }
}
