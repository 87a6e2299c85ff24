import { expect, test } from 'vitest';
import { conflictLine, conflictMarkerLine } from './merge-conflict.ts';

test.each([
  ['a\n<<<<<<< HEAD\nb\n=======\nc\n>>>>>>> other\n', 2, 2],
  ['<<<<<<< ours\nb\n||||||| base\na\n=======\nc\n>>>>>>> theirs', 1, 1],
  ['a\r\n<<<<<<<\r\nb\r\n=======\r\nc\r\n>>>>>>>\r\n', 2, 2],
  ['<<<<<<<<<< HEAD\n==========\nc\n>>>>>>>>>> other\n', 1, 1],
  ['Heading\n=======\n', null, 2],
  ['a\nb\n||||||| base\n', null, 3],
  ['a\n>>>>>>> other\n', null, 2],
  ['text: |\n  <<<<<<< HEAD\n  =======\n  >>>>>>> other\n', null, null],
  ['<<: *defaults\n# =======\n', null, null],
])('%j has a conflict at %j, and a marker at %j', (text, conflict, marker) =>
  expect([conflictLine(text), conflictMarkerLine(text)]).toEqual([conflict, marker]),
);
