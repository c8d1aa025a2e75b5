// The entry of the bundle with the search, which loads at the first question.
import { manualLines } from './help-lines.ts';
import { prepareSearch, storedIndexesOf } from './search.ts';

export const help = { manualLines, prepareSearch, storedIndexesOf };
