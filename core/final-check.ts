/**
 * The kinds of the two observations around a check at the end of a run (`atEnd`). The hashes of runs depend
 * on these texts.
 */
export const FINAL_CHECK_BEGAN = 'judging';
export const FINAL_CHECK_ENDED = 'judged';
