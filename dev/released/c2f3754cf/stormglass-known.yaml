# Findings of Stormglass that the team knows of. `stormglass run` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
findings:
  - check: acks-are-durable
    place:
    message: The vote for term 1 is not durable yet.
    scenario: rules
    fingerprints: [ e0a7a143d2e7 ]
    fingerprintFormat: 2

  - check: moneyIsConserved-in-a
    place:
    message: transfer({"from":"ada","to":"ada","amount":5}) has broken the invariant moneyIsConserved.
    scenario: shard
    fingerprints: [ a11b5ce9969b ]
    fingerprintFormat: 2

  - check: moneyIsConserved
    place:
    message: transfer({"from":"dee","to":"dee","amount":2}) has broken the invariant moneyIsConserved.
    scenario: ledger
    fingerprints: [ 84c1bc5d748d ]
    fingerprintFormat: 2
