bug: >-
  All healed servers had dropped the changes that a watch needed, so its client tried the servers that were
  still away. The checker watch-gapless gave it no time for that, and raised a false alarm.
undo:
  - file: properties/watches/change-book.ts
    replace: 'this.#boundUs + (triesOthers ? GIVE_UP_US : 0);'
    with: 'this.#boundUs;'
guard:
  file: properties/watches/watches.test.ts
  test: gives a watch that has fallen behind the time to try a server that is away
