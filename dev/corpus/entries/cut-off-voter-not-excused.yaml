bug: >-
  A change of the members began during the faults, and its new voter stayed cut off after a quorum was
  healed. The checker progress had no excuse for that change, and raised a false alarm.
undo:
  - file: properties/liveness/core-terms.ts
    replace: isTargetAway || votersOf(operation).some((one) => !health.isHealed(one))
    with: isTargetAway
guard:
  file: properties/liveness/core-terms.test.ts
  test: accepts a change from the time of the faults whose new voter is still cut off
