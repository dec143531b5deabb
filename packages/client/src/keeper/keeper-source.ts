/** The build replaces this with `./keeper-main.js` and its dependencies as one script. */
export const KEEPER_SOURCE: string = '';
