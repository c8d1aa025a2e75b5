// Entry of the page.
import { startPage } from './start-page.ts';

void startPage({ storage: 'browser' }).then((page) => page.showFirstPlace());
