// Installs the npm packages if they are missing. It runs before each script that imports one, so every script works in a new clone.
import { ensurePackages } from './lib/packages.mjs';

await ensurePackages((line) => console.log(line));
