/** The decisions of a client about its calls, one function each. */
export const clientRules = {
  /**
   * Whether the reply to a call shows that its replica leads. Followers answer reads, too. If a busy watch
   * counted, each of its answers would restart the timeout of a waiting write, which is then never retried.
   */
  replyShowsLeader(isRead: boolean): boolean {
    return !isRead;
  },

  /**
   * Whether requests that wait for a lock or at a barrier leave their places to other calls. Otherwise the
   * arrival that would trip a large barrier is never sent, and neither is the write of a lock's holder.
   */
  waitsLeaveRoom(): boolean {
    return true;
  },

  /** Whether the time of a call stands still while it is in a queue of the client that moves. */
  queueStopsTime(): boolean {
    return true;
  },

  /** Whether an acquire that is given up with an unknown outcome is withdrawn (withdrawal.ts). */
  withdrawsGivenUp(): boolean {
    return true;
  },

  /** Whether a replica gets another `hello`, if the last one is older than an attempt's timeout. */
  greetsAgain(isOverdue: boolean): boolean {
    return isOverdue;
  },

  /**
   * Whether a client hears that a message was dropped for want of a connection, if that connection is ready
   * before the client was told.
   */
  hearsOfDropAfterReconnect(): boolean {
    return true;
  },
};

/** Replace one to plant a mistake. */
export type ClientRules = typeof clientRules;
