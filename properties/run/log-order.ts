/**
 * The order of a replicated log. Each replica reports each transition of its state machine when it applies
 * the entry. The first report of an entry is enough: no replica applies an entry before its predecessors, and
 * a snapshot covers only entries that were applied somewhere.
 */
export class LogOrder {
  #top = 0;
  #seq = -1;

  /**
   * Whether this is the first report of an entry. One entry may make several transitions. The first replica
   * reports them all during one event.
   * @param seq number of the event
   */
  isFirst(index: number, seq: number): boolean {
    if (index > this.#top) {
      this.#top = index;
      this.#seq = seq;
      return true;
    }
    return index === this.#top && seq === this.#seq;
  }
}
