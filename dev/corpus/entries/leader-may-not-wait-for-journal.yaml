bug: >-
  Groups that share a host wait until their common journal is synced. The checker replication-advances
  wrongly expected a leader to commit as soon as a checkpoint had synced the group's own file.
undo:
  - file: properties/raft/replication/leader-book.ts
    replace: 'if (leader?.term === lastTerm && context.groups === undefined)'
    with: 'if (leader?.term === lastTerm)'
guard:
  file: properties/raft/replication/commits-advance.test.ts
  test: a leader that shares its host may wait for the journal, although its own file is synced
