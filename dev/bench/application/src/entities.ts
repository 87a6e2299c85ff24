import type { Relation } from 'typeorm';
import { Column, CreateDateColumn, Entity, ManyToOne, OneToMany, PrimaryGeneratedColumn } from 'typeorm';

@Entity('products')
export class Product {
  @PrimaryGeneratedColumn() id!: number;
  @Column('text') name!: string;
  @Column('int') cents!: number;
  @Column('int') stock!: number;
}

@Entity('orders')
export class Order {
  @PrimaryGeneratedColumn() id!: number;
  @Column('text') customer!: string;
  /** Null until the invoice is written. */
  @Column('int', { nullable: true }) totalCents!: number | null;
  @CreateDateColumn() placedAt!: Date;
  @OneToMany(() => Line, (line) => line.order, { cascade: true }) lines!: Relation<Line>[];
}

@Entity('lines')
export class Line {
  @PrimaryGeneratedColumn() id!: number;
  @Column('int') count!: number;
  @ManyToOne(() => Order, (order) => order.lines) order!: Relation<Order>;
  @ManyToOne(() => Product) product!: Relation<Product>;
}

export const database = {
  type: 'postgres' as const,
  url: process.env['DATABASE_URL'],
  entities: [Product, Order, Line],
};
