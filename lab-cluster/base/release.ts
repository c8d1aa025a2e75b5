// The version of this release, as in package.json. A session file names it.
export const RELEASE = '0.2.0';
