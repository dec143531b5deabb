// Serves the routes in Next.js.
import { answer } from '../../routes.mjs';

export async function GET(_request, { params }) {
  return new Response(await answer((await params).route));
}
