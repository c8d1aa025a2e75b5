// The limits of session files and of files to import. Programs check them before they read a file.

/** The JSON in a session file. */
export const MAX_SESSION_BYTES = 256 * 1024 * 1024;
/** The YAML of objects to import. */
export const MAX_IMPORT_BYTES = 64 * 1024 * 1024;
