// Names this release, and the commit that it was built from.

/** As in package.json. A session file names it. */
export const RELEASE = '0.52.0';

/** The build defines it in a Git checkout. Code that runs from source has no such name. */
declare const BUILD_COMMIT: string | undefined;

/** For `--version` and bug reports: `0.6.0 (commit abc1234)`, or only the version if the commit is unknown. */
export function describeBuild(): string {
  return typeof BUILD_COMMIT === 'string' ? `${RELEASE} (commit ${BUILD_COMMIT})` : RELEASE;
}
