import { expect, test } from 'vitest';
import { Stage } from '../interaction/stage.test-support.ts';

/** The answer that the operator gets from the leader of a group of three; n3 stands by. */
function heard(voters: number[], learners: number[] = []): string | undefined {
  const stage = new Stage(4, {}, 1);
  while (stage.roleOf(0) !== 'leader') {
    stage.tick(0);
    stage.settle([]);
  }
  stage.takeEvents();
  stage.change(0, voters, learners);
  return stage.takeEvents().find((line) => line.includes('to the client'));
}

test.each([
  ['NO_VOTERS', [], []],
  ['UNKNOWN_MEMBER', [0, 1, 6], []],
  ['MEMBER_TWICE', [0, 1], [1]],
])(
  '%s: a wish that cannot be carried out is refused at once, with the members in force',
  (code, voters, learners) => {
    expect(heard(voters, learners)).toContain(`{"error":"${code}","voters":[0,1,2],"learners":[],"since":0}`);
  },
);
