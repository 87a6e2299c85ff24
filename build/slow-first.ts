/** Orders the test files so that no core is idle at the end. Vitest alone goes by the sizes of the files. */
import { BaseSequencer } from 'vitest/node';
import type { TestSpecification } from 'vitest/node';

/** Each of these takes minutes. */
const longestSweeps = /\/(backend\/production|dev\/(programs|golden)|raft)\/.*\.long\.test\.ts$/;

const isFirst = ({ moduleId }: TestSpecification): boolean => longestSweeps.test(moduleId);
/** These files are short, so they fill the time in which the last slow ones end. */
const isLast = ({ project }: TestSpecification): boolean => project.name === 'plain';

export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const between = sorted.filter((file) => !isFirst(file) && !isLast(file));
    return [...sorted.filter(isFirst), ...between, ...sorted.filter(isLast)];
  }
}
