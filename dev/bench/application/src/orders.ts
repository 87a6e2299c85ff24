import { InjectQueue } from '@nestjs/bullmq';
import { Body, ConflictException, Controller, Get, Param, Post } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { Queue } from 'bullmq';
import { IsEmail, IsInt, Min } from 'class-validator';
import { DataSource } from 'typeorm';
import { Order, Product } from './entities';

export class NewOrder {
  @ApiProperty() @IsEmail() customer!: string;
  @ApiProperty() @IsInt() product!: number;
  @ApiProperty() @IsInt() @Min(1) count!: number;
}

@Controller('orders')
export class OrdersController {
  constructor(
    private readonly source: DataSource,
    @InjectQueue('invoices') private readonly invoices: Queue,
  ) {}

  @Post()
  async place(@Body() { customer, product: id, count }: NewOrder): Promise<Order> {
    const order = await this.source.transaction(async (manager) => {
      const product = await manager.findOneOrFail(Product, {
        where: { id },
        lock: { mode: 'pessimistic_write' },
      });
      if (product.stock < count) throw new ConflictException('sold out');
      await manager.decrement(Product, { id }, 'stock', count);
      return manager.save(manager.create(Order, { customer, lines: [{ product, count }] }));
    });
    await this.invoices.add('write', { order: order.id }, { attempts: 3 });
    return order;
  }

  @Get(':customer')
  list(@Param('customer') customer: string): Promise<Order[]> {
    return this.source.manager.find(Order, {
      where: { customer },
      relations: { lines: { product: true } },
      order: { id: 'DESC' },
      take: 10,
    });
  }
}
