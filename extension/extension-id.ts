// The name under which VS Code knows this extension. After a change of the publisher, run
// `npm run tool -- contributes`.
import { name, publisher } from '../package.json';

/** VS Code writes it in lower case in links and in the names of folders. */
export const EXTENSION_ID = `${publisher}.${name}`.toLowerCase();
