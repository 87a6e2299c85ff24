/**
 * The verdict on a recorded history, as JSON, JUnit and pages name it. Only `linearizable` is a pass.
 * `untested`: no response could have been wrong. `interrupted`: only a part was read.
 */
export type HistoryVerdict =
  | 'linearizable'
  | 'not-linearizable'
  | 'undecided'
  | 'untested'
  | 'interrupted'
  | 'bad-input';
