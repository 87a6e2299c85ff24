import { slowSections, testSections } from './sections.test-support.ts';

// These two only time commands that other tests run, and take minutes.
testSections(slowSections.filter(({ name }) => name !== 'trials' && name !== 'campaign'));
