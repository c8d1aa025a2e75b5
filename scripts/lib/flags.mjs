// Reads the flags of a script.
import { parseArgs } from 'node:util';

/**
 * `switches` take no value, and `valued` flags take one. Any other argument ends the process with exit code 2.
 * @returns {Record<string, any>}
 */
export function readFlags(switches, valued = []) {
  const options = Object.fromEntries([
    ...switches.map((name) => [name, { type: 'boolean' }]),
    ...valued.map((name) => [name, { type: 'string' }]),
  ]);
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    const names = Object.keys(options).map((name) => `--${name}`);
    console.error(`${error.message}\nFlags: ${names.join(', ') || 'none'}`);
    process.exit(2);
  }
}
