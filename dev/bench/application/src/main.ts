/** Takes orders, and writes their invoices in a queue. */
import { BullModule } from '@nestjs/bullmq';
import { Module, ValidationPipe } from '@nestjs/common';
import { ConfigModule, ConfigService } from '@nestjs/config';
import { NestFactory } from '@nestjs/core';
import { DocumentBuilder, SwaggerModule } from '@nestjs/swagger';
import { TypeOrmModule } from '@nestjs/typeorm';
import { database } from './entities';
import { InvoiceWriter } from './invoices';
import { OrdersController } from './orders';

@Module({
  imports: [
    ConfigModule.forRoot({ isGlobal: true }),
    TypeOrmModule.forRoot(database),
    BullModule.forRootAsync({
      inject: [ConfigService],
      useFactory: (config: ConfigService) => ({ connection: { host: config.getOrThrow('REDIS_HOST') } }),
    }),
    BullModule.registerQueue({ name: 'invoices' }),
  ],
  controllers: [OrdersController],
  providers: [InvoiceWriter],
})
class Application {}

async function start(): Promise<void> {
  const application = await NestFactory.create(Application, { logger: ['warn', 'error'] });
  application.useGlobalPipes(new ValidationPipe({ transform: true }));
  const document = SwaggerModule.createDocument(application, new DocumentBuilder().build());
  SwaggerModule.setup('docs', application, document);
  await application.listen(80);
}

void start();
