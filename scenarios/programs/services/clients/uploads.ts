/** The small files that calls upload. In a planned request, a key of this table stands for its file. */

export interface Upload {
  readonly name: string;
  readonly type: string;
  readonly bytes: Buffer<ArrayBuffer>;
}

/** A picture of one pixel, because most uploads take only pictures. */
export const FILE = '$file';

const PNG =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
const JPEG =
  '/9j/2wBDAP//////////////////////////////////////////////////////////////////////////////////////wAALCAABAAEBAREA/8QAFAABAAAAAAAAAAAAAAAAAAAAAP/EABQQAQAAAAAAAAAAAAAAAAAAAAD/2gAIAQEAAD8AP//Z';
const PDF =
  '%PDF-1.1\n1 0 obj<</Type/Catalog/Pages<</Kids[]/Count 0>>>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n';

export const UPLOADS: ReadonlyMap<unknown, Upload> = new Map([
  [FILE, { name: 'picture.png', type: 'image/png', bytes: Buffer.from(PNG, 'base64') }],
  ['$jpeg', { name: 'picture.jpg', type: 'image/jpeg', bytes: Buffer.from(JPEG, 'base64') }],
  ['$pdf', { name: 'paper.pdf', type: 'application/pdf', bytes: Buffer.from(PDF) }],
  ['$csv', { name: 'table.csv', type: 'text/csv', bytes: Buffer.from('name\ntext\n') }],
]);
