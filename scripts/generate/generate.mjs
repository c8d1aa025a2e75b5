// Generates all code that is not committed. This is fast if it is up to date.
import './answer-links.mjs';
import './descriptions.mjs';
import './downloads.mjs';
import './images.mjs';
import './known-kinds.mjs';
import './python.mjs';
import './stored-starts.mjs';
