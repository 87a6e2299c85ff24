/**
 * The verdict on a recorded history, as JSON, JUnit and pages name it. Only `linearizable` and `valid` are
 * passes. `valid` and `invalid` are for what is less than linearizability, such as snapshot isolation.
 * `untested`: no response could have been wrong. `interrupted`: only a part was read.
 */
export type HistoryVerdict =
  | 'linearizable'
  | 'not-linearizable'
  | 'valid'
  | 'invalid'
  | 'undecided'
  | 'untested'
  | 'interrupted'
  | 'bad-input';
