bug: >-
  An outage lasts until the new leader has committed an entry, and waiters get time to speak after it. The
  checker dead-waiter-passed-over counted their silence from the election, and reported a correct grant.
undo:
  - file: properties/sessions/leader-clock.ts
    replace: 'if (isNew || this.#isPaused ||'
    with: 'if (this.#isPaused ||'
guard:
  file: properties/locks/silences.test.ts
  test: has half of its lease from the first commit of a new leader, not from the election
