bug: >-
  The work of a lock's holder was over, and its release waited for the response to a nested acquire. The
  checker session-kept wrongly expected the holder to renew its lease meanwhile.
undo:
  - file: properties/sessions/leases-renewed.ts
    replace: "else if (f === 'acquire' || f === 'release') {"
    with: "else if (f === 'release') {"
guard:
  file: properties/sessions/session-kept.test.ts
  test: is accepted if a nested acquire had no response, because the release waits for that
