import { OnWorkerEvent, Processor, WorkerHost } from '@nestjs/bullmq';
import { Logger } from '@nestjs/common';
import type { Job } from 'bullmq';
import { DataSource } from 'typeorm';
import { Order } from './entities';

@Processor('invoices')
export class InvoiceWriter extends WorkerHost {
  constructor(private readonly source: DataSource) {
    super();
  }

  async process({ data: { order: id } }: Job<{ order: number }>): Promise<void> {
    const { manager } = this.source;
    const { lines } = await manager.findOneOrFail(Order, {
      where: { id },
      relations: { lines: { product: true } },
    });
    const totalCents = lines.reduce((sum, { count, product }) => sum + count * product.cents, 0);
    await manager.update(Order, { id }, { totalCents });
  }

  @OnWorkerEvent('error')
  onError({ message }: Error): void {
    Logger.warn(message);
  }
}
