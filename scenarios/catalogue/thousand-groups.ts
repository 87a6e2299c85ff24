/**
 * `many-groups` at full size. It is not in the catalogue, because one seed takes some ten seconds. In a
 * clone:
 *
 *     npm start -- run --scenario dist/scenarios/catalogue/thousand-groups.js --seeds 1
 */
import { manyGroups } from './many.ts';

export default manyGroups(1_000, 'thousand-groups');
