import { slowSections, testSections } from './sections.test-support.ts';

testSections(slowSections);
