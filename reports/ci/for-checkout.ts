/**
 * Readers of a CI report have a checkout, but not the files of the run. They need the place where the check
 * failed, the step that decided, and a command that finds the violation again.
 */
import { stackFrame, thrownAt } from '../result/places.ts';
import { goOnCommand, rerunCommand } from '../words/commands.ts';
import { instant, label } from '../words/figures.ts';
import type { CampaignTally, ExplainedViolation, ViolationKind } from '../result/tally.ts';
import { timelineSentence } from '../timeline/step.ts';
import { whatMatters } from '../timeline/what-matters.ts';
import { style } from '../words/style.ts';
import { formatKind } from '../terminal/why.ts';

/** Writes the path of a file as the repository has it: with `/`, from its root. */
export type InRepository = (file: string) => string;

/** For reports that are read where the run was made. */
export const asItIs: InRepository = (file) => file;

interface Place {
  readonly file: string;
  readonly line: number;
}

/** The line of the deciding step, or else of the failed check; null if neither is known. */
export function placeOfViolation(violation: ExplainedViolation): Place | null {
  const { finding } = violation;
  const timeline = violation.timeline ?? [];
  // A path with a leading slash is outside the project, and only programs know it.
  const named = [finding.place, whatMatters(timeline)?.place].find((one) => /^[^/].*:\d+$/.test(one ?? ''));
  const [, file, line] = /^(.*):(\d+)$/.exec(named ?? thrownAt(finding)[0] ?? '') ?? [];
  return file === undefined ? null : { file, line: Number(line) };
}

/** `Triggered at 5.377 s: catalog got from shop: PUT /soap`; null if no single step is the trigger. */
export function decidingStep(violation: ExplainedViolation): string | null {
  const step = whatMatters(violation.timeline ?? []);
  return step === undefined ? null : `Triggered at ${instant(step.at)}: ${timelineSentence(step, violation)}`;
}

/** Commands that need no repro file, with their labels. */
export function commandsForCheckout(
  violation: ExplainedViolation,
  eventLimitMs: number | undefined,
): (readonly [name: string, command: string])[] {
  const again = ['Run again', rerunCommand(violation, eventLimitMs)] as const;
  const goOn = goOnCommand({ ...violation, repro: null }, violation.explanation, eventLimitMs);
  return goOn === null ? [again] : [again, ['Find cause', goOn]];
}

/** The text of the terminal, with the paths and the command of a checkout. */
export function formatForCheckout(
  kind: ViolationKind,
  runs: number,
  { eventLimitMs }: CampaignTally,
  inRepository: InRepository,
): string[] {
  const lines = formatKind(kind, runs, style(false), (violation) =>
    commandsForCheckout(violation, eventLimitMs).map(([name, command]) => `${label(`${name}:`)}${command}`),
  );
  return lines.map((line) =>
    line.replace(
      /^( *)(at .*)$/,
      (_, indent: string, text: string) => indent + inCheckout(text, inRepository),
    ),
  );
}

function inCheckout(text: string, inRepository: InRepository): string {
  return text.replace(
    stackFrame,
    (_, before: string, file: string, line: string, after: string) =>
      `${before}${inRepository(file)}:${line}${after}`,
  );
}
