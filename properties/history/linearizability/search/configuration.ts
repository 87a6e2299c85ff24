/**
 * A configuration is a record of integers: these fields, then two bit masks of open operations: those that
 * took effect, and the blind writes that are covered.
 */
export const stateField = 0;
/** The multiset of used operations of unknown result. */
export const usedField = 1;
/**
 * If the last step was an operation of unknown result: the state before it (+ 1) and its number (+ 1).
 * Otherwise 0.
 */
export const beforeField = 2;
export const causeField = 3;
/** 1: blurred. It allows more than the history does. */
export const blurField = 4;
export const fields = 5;
