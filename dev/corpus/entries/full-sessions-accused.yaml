bug: >-
  The checker of progress accused a group that refused to open a session, although its limit of sessions
  was reached, and the sessions of dead clients had not expired yet.
undo:
  - file: properties/liveness/core-excuses.ts
    replace: if (this.#full.explains(operation, ending)) return 'excused';
    with: ''
guard:
  file: properties/liveness/core-excuses.test.ts
  test: while the limit is reached
