bug: >-
  A misdirected write put the header of a record in front of a body that was not its own. Recovery skipped
  as many bytes as that header said, and so missed the later record which shows that the damaged part had
  been durable. It cut acknowledged entries off as a torn write.
undo:
  - file: core/wal/recovery.ts
    replace: 'offset = good ? offset + recordBytes(record.length) : nextMagic(words, offset + alignment);'
    with: offset += recordBytes(record.length);
guard:
  file: dev/corpus/repros.test.ts
  test: failing-disks-328.json
