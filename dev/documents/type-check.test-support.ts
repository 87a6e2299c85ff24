/** Type-checks code that people are given to paste. */
import ts from 'typescript';

/** The compiler's errors for the files, under strict flags and `more`. */
export function typeProblems(files: readonly string[], more: ts.CompilerOptions = {}): string[] {
  const checked = ts.createProgram(files, {
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    noEmit: true,
    skipLibCheck: true,
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    types: [],
    ...more,
  });
  return ts
    .getPreEmitDiagnostics(checked)
    .map((problem) => ts.flattenDiagnosticMessageText(problem.messageText, '\n'));
}
