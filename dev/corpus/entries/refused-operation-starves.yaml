bug: >-
  When the leader had no room for commands, the client retried each refused one on its own. The newest was
  as likely to get in as the oldest, so one of many operations starved for five seconds.
undo:
  - file: core/client/client.ts
    replace: 'if (isWantOfRoom(message.code) && waitsItsTurn(call)) {'
    with: 'if (false) {'
guard:
  file: core/client/client.test.ts
  test: many operations that compete for few places are served in order
