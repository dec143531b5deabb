// Serves the routes without a framework.
import { createServer } from 'node:http';
import { answer } from './routes.mjs';

createServer(async ({ url }, response) => response.end(await answer(url.slice(1)))).listen(
  Number(process.env.PORT),
  process.env.HOSTNAME,
  () => console.log('Ready'), // The test waits for this line, which Next.js prints too.
);
