bug: >-
  A follower acknowledged an entry, and then lost it to planned damage. The leader may count that
  acknowledgement, because the follower does not vote until it has the entry again. The checker
  committed-durable did not count it, and raised a false alarm.
undo:
  - file: properties/raft/committed-durable.ts
    replace: return lost.some((one) => one.index >= index && one.log.holds(index, chain));
    with: return false;
guard:
  file: properties/raft/raft-safety.test.ts
  test: counts entries that the host had acknowledged until it has rejoined, and not afterwards
