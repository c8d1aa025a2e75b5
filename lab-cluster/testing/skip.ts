// Skips a test with a reason, which the end of a run lists.

interface SkipOptions {
  readonly skip?: boolean;
  readonly meta?: object;
}

/**
 * The options of a test that needs these things, for example `needs({ 'kubectl 1.34': binary })`. Undefined and false
 * mean missing.
 */
export function needs(things: Readonly<Record<string, unknown>>): SkipOptions {
  const missing = Object.keys(things).filter((name) => things[name] === undefined || things[name] === false);
  return missing.length === 0 ? {} : { skip: true, meta: { skipReason: `need ${missing.join(' and ')}` } };
}

/** The options of a test of what Windows does differently, such as file modes and symbolic links. */
export const needsUnix = needs({ 'Linux or macOS': process.platform !== 'win32' });
