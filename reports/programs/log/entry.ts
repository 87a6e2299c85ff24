/** One line in the log of a recorded run of programs. Timelines choose their steps from these. */
import type { RaftMessage } from '../../../core/observe-messages.ts';
import type { ProtocolNote } from '../../../core/observe-notes.ts';
import type { DispensableParts, StepArrow } from '../../timeline/step.ts';

export type EntryKind =
  /** A fault of the plan began or ended. */
  | 'fault'
  /** A program ended, or started again. */
  | 'host'
  /** A client began a call, and the call ended. */
  | 'call'
  | 'result'
  /** A server took a request, and answered it. */
  | 'request'
  | 'answer'
  /** Traffic that is no request: a WebSocket frame, a chunk of TCP, a message that a server pushes. */
  | 'data'
  /** A connection was opened or refused, or it ended. */
  | 'connection'
  /** An error was thrown. */
  | 'error'
  | 'printed'
  /** A program called `record()`, or reached a `sometimes()`. */
  | 'note'
  | 'timer'
  /** Inside a program: a read of its clock, a cancelled timer, a promise that never settles. */
  | 'detail'
  /** A key expired. */
  | 'expiry'
  /** A final check ended. */
  | 'check';

export interface Entry {
  readonly kind: EntryKind;
  /** The number of its event, and its virtual time in microseconds. */
  readonly seq: number;
  readonly at: number;
  /** The entry's place among the observations of the record, which orders the entries of one event. */
  readonly order: number;
  /** Null for a fault that hits no single host. */
  readonly host: number | null;
  /** The child process or thread of that host: `pid 201`. Default: the one that made its observation. */
  readonly subprocess?: string | undefined;
  /** The rest of a sentence that begins with the name of the host. No full stop. */
  readonly text: string;
  /** Set if the text describes one message. The arrow's text is the end of the entry's text. */
  readonly arrow?: StepArrow;
  readonly dispensable?: DispensableParts;
  /**
   * The work that the program was doing: the id of a request, `call 12`, `check NAME`, `timer 3.1.4` or
   * `boot 3.1`.
   */
  readonly cause?: string;
  /** Only for the kind `call`. `words`: `pay(order: 7)`. */
  readonly called?: { readonly functionName: string; readonly words: string };
  /** Only for a `result` with a value: that value, in words. */
  readonly returned?: string;
  /** Only for a `connection` that ended because its program stopped. */
  readonly stopped?: { readonly name: string; readonly remarks: readonly string[] };
  /** Only for a `connection` that ended: its number among those of its client to its server. */
  readonly endedConnection?: number | undefined;
  /** The program closed this `connection`. */
  readonly isClosed?: boolean;
  /** Only for the kind `error`. `isOwn`: the program's own code threw it. */
  readonly error?: { readonly isOwn: boolean; readonly isCaught: boolean; readonly isFatal: boolean };
  /** Only for the kind `printed`: the line is Node's report of an uncaught error. */
  readonly isUncaught?: boolean;
  /** Only for a system call of a lock on files. */
  readonly fileCall?: { readonly changes: boolean };
  /** The files that it writes or syncs, or that a power cut has changed on the host `peer`. */
  readonly files?: readonly string[];
  /** Only for a `note` of `record()`. `values`: its fields, each as `index 7`. */
  readonly note?: {
    readonly name: string;
    readonly values: readonly string[];
    readonly protocol?: ProtocolNote | undefined;
  };
  /** Only for a message of Raft. `isElection`: it is the first that its sender has sent as leader. */
  readonly raft?: {
    readonly way: 'sent' | 'got';
    readonly message: RaftMessage;
    readonly isElection: boolean;
  };
  /** The message of Raft with which the finding opens. */
  readonly isMistake?: true;
  /** The replica of a Raft that gave the wrong response of the finding. */
  readonly isResponder?: true;
  /** A program ended, and no fault says so. */
  readonly isCrash?: boolean;
  /** The host at the other end. */
  readonly peer?: number;
  readonly peerSubprocess?: string | undefined;
  /** Only for the kind `expiry`. */
  readonly expiredKey?: string;
  /** The line in the program's own files: `src/shop.ts:14`. */
  readonly place?: string;
  /** The line in a package: `undici/lib/core/request.js:332`. */
  readonly within?: string;
  /** The line of a package that called the program's function: a queue, a cache, a retry. */
  readonly wrapper?: string;
  /** Something went wrong: an error, a reset, a request without an answer. */
  readonly isBad?: boolean;
  /** The disk refused a write or an fsync. */
  readonly isDiskError?: true;
  /**
   * The event happens in every healthy run and says nothing: a handshake, a ping, an idle connection that
   * closes.
   */
  readonly isRoutine?: boolean;
}
