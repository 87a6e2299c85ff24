bug: >-
  A sync of the folder had begun before the segment that recovery wrote was complete. The checker
  committed-durable took it for the sync of that segment's name, and then reported the loss of entries that
  had never been durable.
undo:
  - file: properties/raft/committed-durable.ts
    replace: if (wasEarly || disk.recovering < 0
    with: if (disk.recovering < 0
guard:
  file: properties/raft/committed-durable.test.ts
  test: may be lost after a sync of the folder that began earlier
