// Runs one attempt of a job under the OpenTelemetry SDK, and prints the spans of its trace.
const { PgInstrumentation } = require('@opentelemetry/instrumentation-pg');
const sdk = require('@opentelemetry/sdk-trace-node');

const [loader, name, endpoints, connectionString] = process.argv.slice(2);
const load = (subpath) => (loader === 'import' ? import(name + subpath) : require(name + subpath));

const exporter = new sdk.InMemorySpanExporter();
const spanProcessors = [new sdk.SimpleSpanProcessor(exporter)];
const provider = new sdk.NodeTracerProvider({ spanProcessors });
provider.register();
new PgInstrumentation().setTracerProvider(provider);
const pg = require('pg');

async function main() {
  (await load('/opentelemetry')).registerTracing();
  const client = await (await load('')).connect(endpoints);
  const pool = new pg.Pool({ connectionString });
  await pool.query('CREATE TABLE IF NOT EXISTS charges (customer int)');
  const fence = await (await load('/fencing/postgres')).createFence(pool);
  const job = `billing-${process.pid}`;
  const stop = new AbortController();
  let token;
  const options = { cron: '@every 1s', signal: stop.signal, onError: () => stop.abort() };
  await client.schedule(job, options, async ({ leadership }) => {
    ({ token } = leadership);
    const charge = (db) => db.query('INSERT INTO charges VALUES (1)');
    await fence.write(leadership, charge);
    await fence.write({ lock: job, token: token + 1n, holder: 'successor' }, () => {});
    await fence.write(leadership, charge);
  });
  await Promise.all([client.close(), pool.end(), provider.forceFlush()]);

  const spans = exporter.getFinishedSpans();
  const { traceId } = spans.find((span) => span.name === 'raftd.job.attempt').spanContext();
  const nameOf = (id) => spans.find((span) => span.spanContext().spanId === id)?.name ?? null;
  const trace = spans
    .filter((span) => span.spanContext().traceId === traceId)
    .map((span) => ({
      name: span.name,
      parent: nameOf(span.parentSpanContext?.spanId),
      attributes: span.attributes,
    }));
  process.stdout.write(JSON.stringify({ job, token: String(token), trace }));
}

void main();
