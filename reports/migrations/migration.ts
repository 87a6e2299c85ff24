/** Brings a stored document of any release into today's shape. Both steps leave today's documents alone. */
export interface Migration<Document> {
  /** Runs before the schema has checked the data, so it must accept any JSON. */
  reshape(data: unknown): unknown;
  /** Adds what an earlier release did not store, to a document that fits today's schema. */
  complete(document: Document): Document;
}

/** Results and plans both have counters. Up to 0.10.0, two of their sections had other names. */
export const renamedSections = { judged: 'checked', 'may-judge-nothing': 'may-check-nothing' };
