/** Orders the test files so that no core is idle at the end. Vitest alone goes by the sizes of the files. */
import { relative } from 'node:path';
import { BaseSequencer } from 'vitest/node';
import type { TestSpecification } from 'vitest/node';

/** Each of these takes minutes. */
const longestSweeps =
  /\/(backends\/(production|atomic)|dev\/(programs|golden)|catalogue|bugs|replica|raft)\/.*\.long\.test\.ts$/;

const isFirst = ({ moduleId }: TestSpecification): boolean => longestSweeps.test(moduleId);
/** These files are short, so they fill the time in which the last slow ones end. */
const isLast = ({ moduleId, project }: TestSpecification): boolean =>
  /^(core\/(?!host)|sim\/(?!programs)|properties\/(?!history)|reports\/)/.test(
    relative(project.config.root, moduleId).replaceAll('\\', '/'),
  );

export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const between = sorted.filter((file) => !isFirst(file) && !isLast(file));
    return [...sorted.filter(isFirst), ...between, ...sorted.filter(isLast)];
  }
}
