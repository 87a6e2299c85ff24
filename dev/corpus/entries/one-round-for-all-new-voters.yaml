bug: >-
  A leader tests one new voter after the other, with a round of heartbeats for each. The checker progress
  allowed one round for all of them, and raised a false alarm when four voters joined.
undo:
  - file: properties/liveness/changes-end.ts
    replace: Math.max(1, joining.length) + FURTHER_ROUNDS_MAX
    with: 1 + FURTHER_ROUNDS_MAX
guard:
  file: properties/liveness/core-terms.test.ts
  test: may take one more round of heartbeats for each further new voter
