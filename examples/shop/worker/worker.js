// Ships the orders in the queue. After an error the process exits, systemd starts it again, and RabbitMQ delivers the order again.
import { readFileSync } from "node:fs";
import amqp from "amqplib";
import pg from "pg";

const { env } = process;
const ca = readFileSync(env.SITE_CA);
const database = new pg.Pool({
  host: env.POSTGRESQL_HOST,
  port: env.POSTGRESQL_PORT,
  database: env.POSTGRESQL_DATABASE,
  user: env.POSTGRESQL_USERNAME,
  password: env.POSTGRESQL_PASSWORD,
  ssl: { ca },
});
const broker = await amqp.connect(
  {
    protocol: "amqps",
    hostname: env.RABBITMQ_HOST,
    port: env.RABBITMQ_PORT,
    vhost: env.RABBITMQ_VHOST,
    username: env.RABBITMQ_USERNAME,
    password: env.RABBITMQ_PASSWORD,
    heartbeat: 20,
  },
  { ca },
);
broker.on("close", (error) => process.exit(error ? 1 : 0));
process.on("SIGTERM", () => broker.close());

const channel = await broker.createChannel();
await channel.assertQueue("orders", { arguments: { "x-queue-type": "quorum" } });
await channel.prefetch(5);
await channel.consume("orders", async (message) => {
  const { id, request_id } = JSON.parse(message.content);
  await database.query("UPDATE orders SET shipped_by = $1 WHERE id = $2", [env.APP_VERSION, id]);
  console.log(JSON.stringify({ message: `shipped order ${id}`, request_id }));
  channel.ack(message);
});
