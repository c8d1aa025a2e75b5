// Reads the flags of a script.
import { parseArgs } from 'node:util';

/**
 * `switches` take no value. `valued` has a function for each other flag, which throws an error for a wrong value.
 * A wrong argument ends the process with exit code 2. With `allowsWords`, the arguments that are not flags are returned
 * as `words`.
 * @returns {Record<string, any>}
 */
export function readFlags(switches, valued = {}, { allowsWords = false } = {}) {
  const options = Object.fromEntries([
    ...switches.map((name) => [name, { type: 'boolean' }]),
    ...Object.keys(valued).map((name) => [name, { type: 'string' }]),
  ]);
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: allowsWords });
    for (const [name, check] of Object.entries(valued)) if (name in values) check(values[name]);
    return { ...values, words: positionals };
  } catch (error) {
    const names = Object.keys(options).map((name) => `--${name}`);
    console.error(`${error.message}\nFlags: ${names.join(', ') || 'none'}`);
    process.exit(2);
  }
}
