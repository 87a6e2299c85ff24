/**
 * The query language, as pure functions of documents. The server imports nothing else from this folder.
 * All of them throw MongoError or Unsupported.
 */
export { compileExpression, constantOf } from './expressions/compile.ts';
export { variableName } from './expressions/loops.ts';
export { compileFilter } from './filter/filter.ts';
export { compileProjection } from './projection.ts';
export { compileSort } from './sort.ts';
export { compilePipeline, stagesIn } from './stages/pipeline.ts';
export type { Context, Filter, Match, Pipeline, Update } from './types.ts';
export { compileUpdate } from './update/update.ts';
export { compileValidator } from './validator.ts';
