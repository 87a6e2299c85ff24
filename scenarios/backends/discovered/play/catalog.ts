/** The tables and columns that `discovered()` knows, from the databases' schemas and the program's models. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { DataChange } from '../../../../properties/backends/atomic/outcome.ts';
import type { Column as StoredColumn, Table as StoredTable } from '../../../../sim/store.ts';
import type { SeenModel, Shape } from '../watch/observed.ts';
import { singular } from '../../../programs/services/clients/response-values.ts';
import { cellsOfRow, newCells, plainName, tableOf } from './cells.ts';

export interface Column {
  /** With its table: `orders.state`. */
  readonly name: string;
  /** Of a list, that of its items. */
  readonly shape: Shape;
  readonly type?: StoredColumn['type'];
  readonly isList?: boolean;
  readonly isRequired?: boolean;
  /** A function of its model gives each new row another value. */
  readonly isGenerated?: boolean;
  readonly isKey?: boolean;
  readonly isUnique?: boolean;
  /** Another column. */
  readonly references?: string | undefined;
}

export interface Table {
  readonly name: string;
  /** As in `RowEdit`, and the service that has it. */
  readonly place: string;
  readonly host: string;
  /** The rows that were there before the first request. */
  readonly rows: readonly Json[];
}

const SHAPES: Record<StoredColumn['type'], Shape> = {
  text: { type: 'string' },
  integer: { type: 'integer' },
  number: { type: 'number' },
  boolean: { type: 'boolean' },
  date: { type: 'string', format: 'date' },
  timestamp: { type: 'string', format: 'date-time' },
  time: { type: 'string', format: 'time' },
  uuid: { type: 'string', format: 'uuid' },
  objectId: { type: 'string', format: 'objectId' },
  json: { type: 'object' },
  other: {},
};

export class Catalog {
  readonly tables = new Map<string, Table>();
  readonly columns = new Map<string, Column>();
  #knownIndex: Index | undefined;

  constructor(tables: readonly (StoredTable & { host: string })[], models: readonly SeenModel[]) {
    for (const { place, host, columns, rows } of tables) {
      const name = bare(place);
      this.tables.set(name, { name, place, host, rows });
      for (const column of columns) this.#add(columnOf(name, column));
    }
    for (const { collection, shape, references, defaults = {} } of models) {
      const key = shape.properties?.['_id'] ?? defaults['_id'] ?? SHAPES.objectId;
      const name = `${collection}._id`;
      // An empty collection does not show the type of its key, so the model overrules it.
      this.columns.set(name, { ...this.columns.get(name), name, shape: key, isKey: true });
      for (const column of columnsOfModel(collection, shape)) {
        const target = references[column.name.slice(collection.length + 1)];
        this.#add({ ...column, ...(target !== undefined && { references: `${target}._id` }) });
      }
      for (const [field, made] of Object.entries(defaults))
        this.#add({ name: `${collection}.${field}`, shape: made, isGenerated: made.example === undefined });
    }
  }

  columnsOf(table: string): readonly Column[] {
    return this.#index.byTable.get(table) ?? [];
  }

  /** The columns of all tables whose last name is this one, whatever its case and signs. */
  columnsNamed(name: string): readonly Column[] {
    return this.#index.byName.get(plainName(name)) ?? [];
  }

  tablesNamed(name: string): readonly string[] {
    return this.#index.tablesByName.get(plainName(name)) ?? [];
  }

  /** The tables whose rows have this name: `order` for `Orders`. */
  tablesOfThing(thing: string): readonly string[] {
    return this.#index.tablesByThing.get(singular(thing)) ?? [];
  }

  get keys(): readonly Column[] {
    return this.#index.keys;
  }

  get #index(): Index {
    return (this.#knownIndex ??= indexOf([...this.columns.values()]));
  }

  /** The values that a column had before the first request. */
  valuesOf(column: string): readonly Json[] {
    const table = tableOf(column);
    return (this.tables.get(table)?.rows ?? [])
      .flatMap((row) => cellsOfRow(table, row))
      .flatMap((cell) => (cell.column === column && cell.value !== null ? [cell.value] : []));
  }

  /** A store without a schema shows its collections and fields only when they are written. */
  hear(changes: readonly DataChange[]): void {
    for (const { kind, name, place = name, area } of changes)
      if (kind === 'record' && !this.tables.has(name))
        this.tables.set(name, { name, place, host: area.slice(0, area.indexOf('/')), rows: [] });
    for (const { column: name, value } of newCells(changes))
      if (!this.columns.has(name))
        this.#add({ name, shape: shapeLike(value), isKey: name === `${tableOf(name)}._id` });
  }

  /** Adds the collections that a program has asked for since. They have no rows. */
  addEmpty(tables: readonly (StoredTable & { host: string })[]): void {
    for (const { place, host } of tables) {
      const name = bare(place);
      if (this.tables.has(name)) continue;
      this.tables.set(name, { name, place, host, rows: [] });
      if (!this.columns.has(`${name}._id`))
        this.#add({ name: `${name}._id`, shape: SHAPES.objectId, isKey: true });
    }
  }

  #add(column: Column): void {
    const known = this.columns.get(column.name);
    this.#knownIndex = undefined;
    this.columns.set(column.name, { ...known, ...column, shape: { ...known?.shape, ...column.shape } });
  }
}

interface Index {
  readonly byTable: ReadonlyMap<string, readonly Column[]>;
  readonly byName: ReadonlyMap<string, readonly Column[]>;
  readonly tablesByName: ReadonlyMap<string, readonly string[]>;
  readonly tablesByThing: ReadonlyMap<string, readonly string[]>;
  readonly keys: readonly Column[];
}

function indexOf(columns: readonly Column[]): Index {
  const byTable = Map.groupBy(columns, ({ name }) => tableOf(name));
  return {
    byTable,
    byName: Map.groupBy(columns, ({ name }) => plainName(bare(name))),
    tablesByName: Map.groupBy([...byTable.keys()], plainName),
    tablesByThing: Map.groupBy([...byTable.keys()], singular),
    keys: columns.filter(({ isKey }) => isKey === true),
  };
}

export function shapeLike(value: unknown): Shape {
  if (typeof value === 'boolean' || typeof value === 'number') return { type: typeof value as 'number' };
  if (/^[\da-f]{24}$/.test(String(value))) return SHAPES.objectId;
  if (/^[\da-f]{8}-[\da-f-]{27}$/.test(String(value))) return SHAPES.uuid;
  return /^\d{4}-\d\d-\d\dT/.test(String(value)) ? SHAPES.timestamp : {};
}

function bare(place: string): string {
  return place.slice(place.lastIndexOf('.') + 1);
}

function columnOf(table: string, { name, choices, maxLength, references, ...rest }: StoredColumn): Column {
  return {
    ...rest,
    name: `${table}.${name}`,
    shape: { ...SHAPES[rest.type], ...(choices && { enum: choices }), ...(maxLength && { maxLength }) },
    references: references && `${bare(references.place)}.${references.column}`,
  };
}

function columnsOfModel(outer: string, { properties = {}, required = [] }: Shape): readonly Column[] {
  return Object.entries(properties).flatMap(([field, whole]) => {
    const name = `${outer}.${field}`;
    const shape = whole.items ?? whole;
    if (shape.properties !== undefined) return columnsOfModel(name, shape);
    return [{ name, shape, isList: whole.type === 'array', isRequired: required.includes(field) }];
  });
}
