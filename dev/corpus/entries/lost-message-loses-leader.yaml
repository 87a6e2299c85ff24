bug: >-
  One lost message made a client give up the leader, although the leader answered its other calls. The
  client turned to replicas that it could not reach, and took its other calls along, so an operation timed
  out in a healthy group.
undo:
  - file: core/client/dispatcher.ts
    replace: if (asked && peer !== null && peer.repliedAtUs <= sinceUs) {
    with: if (asked && peer !== null) {
guard:
  file: core/client/client.test.ts
  test: after 300 ms the same replica gets the command again if it answered other requests meanwhile
