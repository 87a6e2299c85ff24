/**
 * Output of commands: standard output and error, with or without colour. On a terminal it can redraw the last
 * line.
 */
import { formatBadInput } from '../../../reports/terminal/bad-input.ts';
import type { InputProblem } from '../input/input-error.ts';
import { printed } from '../../../reports/words/printed.ts';
import { style, wantsColour, type Style } from '../../../reports/words/style.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { plainJson } from '../../../reports/words/visible-text.ts';
import { withRealConsole } from '../run/console-lines.ts';
import { masked } from '../secrets/mask.ts';

/** Default folder for repros, results and reports. */
export const standardOut = 'stormglass-out';
const clearLine = '\r\u001b[2K';

/** A run drops all that is printed while it lasts, but a command may report on a run in its middle. */
function write(stream: NodeJS.WriteStream, text: string): void {
  withRealConsole(() => stream.write(text));
}

export class Outlet {
  readonly style: Style;
  /** Whether the last line can be redrawn. */
  readonly live: boolean;
  readonly #report: NodeJS.WriteStream;
  readonly #mute: boolean;
  #lastLine = '';

  /**
   * @param machine standard output is for programs, so text for users goes to standard error
   * @param mute print no text for users
   */
  constructor(colour: boolean | undefined, machine: boolean, mute = false) {
    this.#mute = mute;
    this.#report = machine ? process.stderr : process.stdout;
    this.live = !mute && this.#report.isTTY === true && process.env['TERM'] !== 'dumb';
    this.style = style(wantsColour(this.#report.isTTY === true, process.env, colour));
  }

  /**
   * Prints lines for users. Escapes their content, so that it cannot send codes to the terminal or commands
   * to a CI runner.
   */
  say(lines: readonly string[]): void {
    this.#print(lines, printed);
  }

  /** Prints commands for a CI runner unchanged. */
  command(lines: readonly string[]): void {
    this.#print(lines, (all) => all.join('\n'));
  }

  #print(lines: readonly string[], text: (lines: readonly string[]) => string): void {
    if (this.#mute) return;
    this.redraw('');
    if (lines.length > 0) write(this.#report, `${text(masked(lines))}\n`);
  }

  /** Replaces the last line of a terminal; an empty text removes it. */
  redraw(line: string): void {
    if (!this.live || line === this.#lastLine) return;
    write(this.#report, clearLine + printed([line]).replaceAll('\n', ' '));
    this.#lastLine = line;
  }

  /** Prints one JSON document on standard output. */
  document(value: unknown): void {
    write(process.stdout, `${plainJson(value, 2)}\n`);
  }
}

/** Prints a problem on standard error. */
export function sayProblem(problem: InputProblem, colour?: boolean): void {
  const outlet = new Outlet(colour, true);
  outlet.say(formatBadInput(problem, outlet.style));
}

/** Exit code if everything held but the output could not be written, as for reports. */
const notWritten = 2;

/**
 * If the reader of the output closes it (`| head`), ends the command quietly, as an interruption if there is
 * no verdict yet. Another error, such as a full disk, is reported once on standard error. The command then
 * continues, because its exit code and files are still useful.
 */
export function endWithReader(): void {
  let isLost = false;
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EPIPE') process.exit(process.exitCode ?? exitCodes.interrupted);
      // If standard error itself fails, there is no way to report it.
      if (isLost || stream === process.stderr) return;
      isLost = true;
      process.stderr.write(`error OUTPUT_LOST  ${error.message}\n`);
    });
  }
  process.on('exit', (code) => {
    if (isLost && code === exitCodes.held) process.exitCode = notWritten;
  });
}
