/** The types of the notes that this folder makes. */
import type { Observation } from '../../../core/ports.ts';

export type Note<Kind> = Extract<Observation, { kind: Kind }>;
export type Origin = Omit<Note<'requestTraced'>, 'kind' | 'request'>;
