import { testCases } from './cases.test-support.ts';

testCases('others');
