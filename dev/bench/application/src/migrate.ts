/** Creates the tables and the products. */
import { DataSource } from 'typeorm';
import { database, Product } from './entities';

async function migrate(): Promise<void> {
  const source = await new DataSource({ ...database, synchronize: true }).initialize();
  const products = Array.from({ length: 50 }, (_, i) => ({
    name: `item ${i}`,
    cents: 100 + i,
    stock: 1_000,
  }));
  await source.manager.insert(Product, products);
  await source.destroy();
}

void migrate();
