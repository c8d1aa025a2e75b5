// Entry of the page.
import { textOf } from '../lab/errors.ts';
import { isEmbedded } from './embed/embedded.ts';
import { startPage } from './start-page.ts';

startPage(isEmbedded() ? { storage: 'memory', isEmbedded: true } : { storage: 'browser' }).catch((error: unknown) => {
  document.querySelector('#loading p')?.replaceChildren(`The page did not start: ${textOf(error)}`);
});
