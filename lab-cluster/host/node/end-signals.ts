// The signals with which other programs end a server.

/** The system sends SIGHUP when the terminal is closed. */
export const END_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
