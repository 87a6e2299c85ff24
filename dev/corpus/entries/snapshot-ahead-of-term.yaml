bug: >-
  A snapshot became durable before the log had recorded the term of its last entry. After a power cut, the
  replica recovered a log with a later term than its own.
undo:
  - file: core/wal/restart.ts
    replace: return snapshot !== null && snapshot.term > term
    with: return false
guard:
  file: core/wal/wal.test.ts
  test: a snapshot with a later term sets that term, without a vote in it
