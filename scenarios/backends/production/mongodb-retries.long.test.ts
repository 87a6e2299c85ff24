/**
 * These forms repeat their work, so their sweeps are slow. In a file of their own, they get a second core.
 */
import { testMendedForms } from './mongodb-races.test-support.ts';

testMendedForms(['read then save', 'a transaction without a retry']);
