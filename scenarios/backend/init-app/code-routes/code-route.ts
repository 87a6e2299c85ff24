/** A route, as the text of the sources shows it. */

/** A part of JSON Schema. */
export interface Schema {
  readonly type: string;
  readonly format?: string;
  readonly enum?: readonly string[];
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly properties?: { readonly [name: string]: Schema };
  readonly required?: readonly string[];
}

export interface Field {
  readonly name: string;
  readonly schema: Schema;
  readonly isRequired: boolean;
}

export interface CodeRoute {
  /** In lower case. */
  readonly method: string;
  /** `/api/links/{id}` */
  readonly path: string;
  /** Those of its body. For a GET, those of its query. Empty: none were found. */
  readonly fields: readonly Field[];
  /** The module of NestJS that has its controller. */
  readonly module?: string | undefined;
}

/** Of two fields with one name, the later one counts. */
export function distinctFields(fields: readonly Field[]): Field[] {
  return [...new Map(fields.map((field) => [field.name, field])).values()];
}

export function optionalFields(fields: readonly Field[]): Field[] {
  return fields.map((field) => ({ ...field, isRequired: false }));
}

export function objectOf(fields: readonly Field[]): Schema {
  const required = fields.filter(({ isRequired }) => isRequired).map(({ name }) => name);
  return {
    type: 'object',
    ...(required.length > 0 && { required }),
    properties: Object.fromEntries(fields.map(({ name, schema }) => [name, schema])),
  };
}
