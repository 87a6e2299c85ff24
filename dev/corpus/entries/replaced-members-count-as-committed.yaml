bug: >-
  A snapshot replaced the log of a server, and with it an uncommitted change of the members. The checker
  configuration-order still counted that change as committed when the commit index passed it, and raised a
  false alarm.
undo:
  - file: properties/raft/members/configuration-order.ts
    replace: if (replaced.delete(node)) logs[node] = [];
    with: ''
guard:
  file: properties/raft/members/configuration-order.test.ts
  test: members that a snapshot has replaced are no violation once the server goes by later ones
