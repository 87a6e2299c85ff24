import { describe } from 'vitest';
import { otherPages, testLooks } from './campaign-pages.test-support.ts';
import { whySkipped } from './chromium.test-support.ts';

describe.skipIf(whySkipped !== '')(`the page of a campaign in Chromium${whySkipped}`, () =>
  testLooks(otherPages),
);
