/** The real server knows these names, so they get a refusal and not the error for an unknown name. */
import { Unsupported } from '../errors.ts';

const names = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/).map((name) => `$${name}`));

const refused = {
  'query operator': names(`text where near nearSphere geoNear geoWithin geoIntersects within
    maxDistance minDistance`),
  expression: names(`function meta sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh
    atanh degreesToRadians radiansToDegrees median percentile bitAnd bitOr bitXor bitNot tsSecond tsIncrement
    toHashedIndexKey toUUID toArray toObject createUUID createObjectId currentDate sigmoid subtype hash hexHash
    serializeEJSON deserializeEJSON similarityCosine similarityDotProduct similarityEuclidean top topN bottom
    bottomN`),
  accumulator: names('accumulator median percentile'),
  stage: names(`changeStreamSplitLargeEvent out setWindowFields densify fill bucketAuto
    redact geoNear documents search searchMeta vectorSearch rankFusion scoreFusion score listSearchIndexes
    collStats indexStats planCacheStats currentOp listSessions listLocalSessions listCatalog listClusterCatalog
    listSampledQueries querySettings queryStats shardedDataDistribution`),
};

export function refuseIfReal(kind: keyof typeof refused, name: string): void {
  if (refused[kind].has(name)) throw new Unsupported(`the ${kind} ${name}`);
}
