// Serves the routes in Nuxt and Nitro.
import { answer } from '../../routes.mjs';

export default (event) => answer(event.context.params.route);
