bug: >-
  A server had been the first to commit an entry, and then lost it to planned damage. When it learned of
  that commit again, the checker committed-durable took this for a new commit, and wrongly demanded a
  quorum of disks for it.
undo:
  - file: properties/raft/committed-durable.ts
    replace: committed.byAt(index) === e.node && committed.atAt(index) === e.at;
    with: committed.byAt(index) === e.node;
guard:
  file: properties/raft/committed-durable.test.ts
  test: a server that was the first to commit an entry only learns of that commit again after a restart
