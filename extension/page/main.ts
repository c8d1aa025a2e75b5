// Entry of the page.
import { isEmbedded } from './embed/embedded.ts';
import { startPage } from './start-page.ts';

void startPage(isEmbedded() ? { storage: 'memory', isEmbedded: true } : { storage: 'browser' }).then((page) => page.showFirstPlace());
