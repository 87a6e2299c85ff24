bug: >-
  A server recovered a snapshot that only the page cache held, in place of a log with other entries. The
  checker committed-durable applied the durable index of the old log to the snapshot, and then reported the
  loss of entries that had never been durable.
undo:
  - file: properties/raft/committed-durable.ts
    replace: const kept = book.sharedUpTo(before, log, disk.index);
    with: const kept = log.last;
guard:
  file: properties/raft/committed-durable.test.ts
  test: a snapshot that was only in the page cache may be gone after the next power cut
