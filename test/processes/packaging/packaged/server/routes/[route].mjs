// Serves the routes in Nuxt and Nitro.
import { answer } from '../../routes.mjs';

const handler = (event) => answer(event.context.params.route);

// Nitro requires a default export.
export { handler as default };
