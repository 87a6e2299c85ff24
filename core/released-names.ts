/**
 * The kinds of the two observations around a check at the end of a run (`atEnd`). Hashes and users'
 * properties depend on these texts, so they keep an older word for "check".
 */
export const FINAL_CHECK_BEGAN = 'judging';
export const FINAL_CHECK_ENDED = 'judged';
